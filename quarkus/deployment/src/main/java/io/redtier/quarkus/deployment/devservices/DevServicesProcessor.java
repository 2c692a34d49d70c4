package io.redtier.quarkus.deployment.devservices;

import io.quarkus.bootstrap.workspace.WorkspaceModule;
import io.quarkus.deployment.IsDevServicesSupportedByLaunchMode;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.ArchiveRootBuildItem;
import io.quarkus.deployment.builditem.CuratedApplicationShutdownBuildItem;
import io.quarkus.deployment.builditem.DevServicesResultBuildItem;
import io.quarkus.deployment.builditem.LaunchModeBuildItem;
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
    private static final String MANIFESTS_FILE = "redtier/policies.yaml";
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
            LaunchModeBuildItem launchMode,
            CuratedApplicationShutdownBuildItem shutdown,
            BuildProducer<DevServicesResultBuildItem> services) {
        synchronized (DevServicesProcessor.class) {
            if (!config.devservices().enabled() || hasPolicies(ConfigProvider.getConfig(), config.devservices())) {
                return;
            }
            DevSource source = source(config.devservices(), outcome, archive);
            if (running == null) {
                running = new DevRedis(source);
                running.start();
                shutdown.addCloseTask(DevServicesProcessor::stop, true);
            } else {
                running.use(source);
            }
            if (launchMode.isTest()) {
                running.manifestProblem().ifPresent(problem -> {
                    throw new IllegalStateException(problem);
                });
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

    private static boolean hasPolicies(Config config, RedtierBuildTimeConfig.DevServices settings) {
        return Stream.of(POLICY_DIRECTORY, "redtier.policy.dir")
                        .flatMap(name -> config.getOptionalValue(name, String.class).stream())
                        .anyMatch(directory -> running == null || !directory.equals(running.policyDirectory()))
                || Files.exists(MOUNTED)
                || settings.manifests().isEmpty()
                        && !PolicyProperties.of(config).isEmpty();
    }

    private static DevSource source(
            RedtierBuildTimeConfig.DevServices settings, CurateOutcomeBuildItem outcome, ArchiveRootBuildItem archive) {
        WorkspaceModule module = outcome.getApplicationModel().getAppArtifact().getWorkspaceModule();
        Path directory = module == null ? Path.of("") : module.getModuleDir().toPath();
        return new DevSource(
                settings.manifests().orElse(List.of()).stream()
                        .map(directory::resolve)
                        .toList(),
                Stream.of(DevPolicies.FILE, MANIFESTS_FILE)
                        .flatMap(name -> files(module, archive, name).stream())
                        .toList(),
                settings.namespace(),
                settings.workload().orElse(""));
    }

    /** Where the policies may be: first where people edit them, then where the build has copied them to. */
    private static List<Path> files(WorkspaceModule module, ArchiveRootBuildItem archive, String name) {
        List<Path> files = new ArrayList<>();
        if (module != null && module.hasMainSources()) {
            module.getMainSources()
                    .getResourceDirs()
                    .forEach(resources -> files.add(resources.getDir().resolve(name)));
        }
        archive.getRootDirectories().forEach(root -> files.add(root.resolve(name)));
        return List.copyOf(files);
    }
}
