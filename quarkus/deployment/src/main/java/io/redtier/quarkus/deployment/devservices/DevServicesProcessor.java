package io.redtier.quarkus.deployment.devservices;

import io.quarkus.bootstrap.workspace.WorkspaceModule;
import io.quarkus.deployment.IsDevServicesSupportedByLaunchMode;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.ArchiveRootBuildItem;
import io.quarkus.deployment.builditem.CuratedApplicationShutdownBuildItem;
import io.quarkus.deployment.builditem.DevServicesResultBuildItem;
import io.quarkus.deployment.dev.devservices.DevServicesConfig;
import io.quarkus.deployment.pkg.builditem.CurateOutcomeBuildItem;
import io.redtier.quarkus.config.PolicyProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/** Gives an application without policies a Redis and those of its own file, in dev mode and in tests. */
@BuildSteps(onlyIf = {IsDevServicesSupportedByLaunchMode.class, DevServicesConfig.Enabled.class})
class DevServicesProcessor {
    private static final String NAME = "redtier";
    private static final String POLICY_DIRECTORY = "redtier.policy-directory";
    private static final String BINDING_DIRECTORY = "redtier.binding-directory";
    /** Where a pod has the policies. */
    private static final Path MOUNTED = Path.of("/etc/redtier/policy");

    /** Dev mode keeps it when it starts the application anew, so that what is cached stays. Guarded by the class. */
    private static DevRedis running;

    @BuildStep
    void start(
            RedtierBuildTimeConfig config,
            CurateOutcomeBuildItem outcome,
            ArchiveRootBuildItem archive,
            CuratedApplicationShutdownBuildItem shutdown,
            BuildProducer<DevServicesResultBuildItem> services) {
        synchronized (DevServicesProcessor.class) {
            if (!config.devservices().enabled() || hasPolicies(ConfigProvider.getConfig())) {
                return;
            }
            if (running == null) {
                running = new DevRedis(files(outcome, archive));
                running.start();
                shutdown.addCloseTask(DevServicesProcessor::stop, true);
            }
            // As one that is there already: to have Quarkus start it brings an extension along that looks for Docker.
            services.produce(DevServicesResultBuildItem.discovered()
                    .feature(NAME)
                    .description("Redis in memory")
                    .config(Map.of(
                            POLICY_DIRECTORY, running.policyDirectory(), BINDING_DIRECTORY, running.bindingDirectory()))
                    .build());
        }
    }

    private static synchronized void stop() {
        running.close();
        running = null;
    }

    private static boolean hasPolicies(Config config) {
        return Stream.of(POLICY_DIRECTORY, "redtier.policy.dir")
                        .flatMap(name -> config.getOptionalValue(name, String.class).stream())
                        .anyMatch(directory -> running == null || !directory.equals(running.policyDirectory()))
                || Files.exists(MOUNTED)
                || !PolicyProperties.of(config).isEmpty();
    }

    /** Where the policies may be: first where people edit them, then where the build has copied them to. */
    private static List<Path> files(CurateOutcomeBuildItem outcome, ArchiveRootBuildItem archive) {
        List<Path> files = new ArrayList<>();
        WorkspaceModule module = outcome.getApplicationModel().getAppArtifact().getWorkspaceModule();
        if (module != null && module.hasMainSources()) {
            module.getMainSources()
                    .getResourceDirs()
                    .forEach(resources -> files.add(resources.getDir().resolve(DevPolicies.FILE)));
        }
        archive.getRootDirectories().forEach(root -> files.add(root.resolve(DevPolicies.FILE)));
        return List.copyOf(files);
    }
}
