package io.redtier.operator.rediscluster.sharding;

import io.redtier.compiler.requests.FailoverRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/** The faults and user actions that happen to an {@link AccidentWorld} on three Kubernetes nodes. */
final class Accidents {

    static final int NODES = 3;

    private final AccidentWorld world;
    private final Random random;

    Accidents(AccidentWorld world, Random random) {
        this.world = world;
        this.random = random;
    }

    void next() {
        ModelServer pod = servers().get(random.nextInt(servers().size()));
        int node = random.nextInt(NODES);
        switch (random.nextInt(world.model.isLarge() ? 23 : 20)) {
            case 0 -> world.fault("shop-" + pod.ordinal + " crashes", () -> crash(pod));
            case 1 -> world.fault("shop-" + pod.ordinal + " starts", () -> start(pod));
            case 2 -> world.fault("shop-" + pod.ordinal + " freezes", () -> pod.side = -1 - pod.ordinal);
            case 3, 4 -> onNode(node, "is cut off", server -> server.side = 1);
            case 5 ->
                world.fault("node " + node + " is cut off with the operator", () -> servers()
                        .forEach(server -> server.side = server.machine == node ? 0 : 1));
            case 6 ->
                onNode(node, "is lost", server -> {
                    crash(server);
                    server.side = 2;
                });
            case 7 -> onNode(node, "returns", this::recover);
            case 8 -> {
                if (world.model.spec.persistent()) {
                    world.fault(
                            "the volume of shop-" + pod.ordinal + " fills up",
                            () -> pod.diskFull = world.model.hasVolume(pod));
                } else {
                    world.addPersistence();
                }
            }
            case 9 -> world.fault("shop-" + pod.ordinal + " is deleted", () -> replace(pod));
            case 10 ->
                world.fault("shop-" + pod.ordinal + " is deleted with its volume", () -> {
                    if (pod.side == 0) {
                        world.model.wipe(pod.ordinal);
                        pod.diskFull = false;
                        replace(pod);
                    }
                });
            case 11 -> world.fault("the StatefulSet is deleted", () -> servers().forEach(this::replace));
            case 12 -> world.changeSpec(3 + random.nextInt(3), random.nextInt(3));
            case 13 -> {
                world.note("the user requests a switchover of shop-" + pod.ordinal);
                world.reconcile(false, Optional.of(new FailoverRequest("shop-" + pod.ordinal, 0)));
            }
            case 14 -> heal();
            case 15 -> {
                world.note("disconnected replicas become too old for an election");
                servers().stream().filter(server -> server.behind).forEach(server -> server.electable = false);
            }
            case 20, 21, 22 -> crashInFirstRewrite(pod);
            default -> {
                world.reconcile(false, Optional.empty());
                if (world.approve() && random.nextInt(4) > 0) {
                    world.reconcile(false, Optional.empty());
                }
            }
        }
    }

    /** Replaces a primary while its replica writes its first append-only file after a full sync, and crashes that replica. */
    private void crashInFirstRewrite(ModelServer replica) {
        ModelServer primary = world.model.byId(replica.primaryId);
        if (primary == null || !world.model.hasVolume(replica)) {
            return;
        }
        restart(replica);
        for (int periods = 0; periods < 4 && !replica.files.isRewriting(); periods++) {
            world.passTime();
            world.write();
        }
        if (random.nextBoolean()) {
            world.reconcile(false, Optional.of(new FailoverRequest("shop-" + primary.ordinal, 0)));
            world.write();
        }
        restart(primary);
        world.passTime();
        world.write();
        restart(replica);
    }

    private void restart(ModelServer server) {
        ifStillWanted(server, "crashes and starts", pod -> {
            crash(pod);
            start(pod);
        });
    }

    /** Lets clients write, the operator reconcile and time pass, in random order. */
    void pause() {
        for (int moments = random.nextInt(6); moments > 0; moments--) {
            switch (random.nextInt(4)) {
                case 0 -> world.write();
                case 1 -> world.reconcile(random.nextInt(3) == 0, Optional.empty());
                default -> world.passTime();
            }
        }
    }

    /** Changes the number of shards, and kills the operator until it leaves a slot migration unfinished. */
    void interruptResharding() {
        world.changeSpec(world.model.spec.shards() == 3 ? 4 : 3, world.model.spec.replicas());
        for (int i = 0; i < 20 && servers().stream().allMatch(server -> server.migrating.isEmpty()); i++) {
            world.passTime();
            world.reconcile(true, Optional.empty());
        }
    }

    /** Deletes the pods one by one, as when a node pool stops. Their successors stay Pending. */
    void shutDown() {
        for (ModelServer server : shuffled()) {
            world.observe();
            ifStillWanted(server, "shuts down", this::evict);
            pause();
        }
    }

    /** Ends all faults, pod by pod, except that some pods stay Pending or are lost with their Kubernetes node. */
    void healPartly() {
        world.observe();
        List<ModelServer> pods = shuffled();
        int lost = random.nextInt(random.nextInt(3) == 0 ? pods.size() : 3);
        boolean unreachable = random.nextBoolean();
        boolean staggered = random.nextBoolean();
        for (ModelServer pod : pods.subList(0, lost)) {
            int side = unreachable && random.nextBoolean() ? 2 : 0;
            ifStillWanted(pod, side == 0 ? "stays Pending" : "stays unreachable", server -> {
                crash(server);
                server.side = side;
            });
        }
        for (ModelServer pod : pods.subList(lost, pods.size())) {
            ifStillWanted(pod, "returns", this::recover);
            if (staggered) {
                pause();
            }
        }
    }

    private void evict(ModelServer server) {
        if (server.side == 0) {
            passOnMigrations(server);
            world.model.stop(server.ordinal);
        }
    }

    /** As in hand-over.sh, the successor of a deleted primary continues its migrations. */
    private void passOnMigrations(ModelServer primary) {
        servers().stream()
                .filter(replica -> !primary.migrating.isEmpty() && world.model.isInSync(replica, primary))
                .filter(new ModelTime(world.model)::reachesMajority)
                .findFirst()
                .ifPresent(successor -> {
                    successor.table.put(primary.id, primary.row());
                    new ModelTime(world.model).takeOver(successor);
                    successor.migrating.putAll(primary.migrating);
                    primary.slots = Slots.NONE;
                    primary.table.put(successor.id, successor.row());
                    primary.follow(successor);
                });
    }

    /** A scale-in may have removed the pod. */
    private void ifStillWanted(ModelServer server, String what, Consumer<ModelServer> fault) {
        if (servers().contains(server)) {
            world.fault("shop-" + server.ordinal + " " + what, () -> fault.accept(server));
        }
    }

    private List<ModelServer> shuffled() {
        List<ModelServer> pods = new ArrayList<>(servers());
        Collections.shuffle(pods, random);
        return pods;
    }

    /** Ends all faults. The Redis nodes have not exchanged any message afterwards. */
    void heal() {
        world.note("everything heals");
        servers().forEach(this::recover);
    }

    /** Replaces a pod, if its kubelet can be reached. A pod with a volume stays on its Kubernetes node. */
    void replace(ModelServer server) {
        if (server.side == 0) {
            int node = server.machine;
            boolean pinned = world.model.hasVolume(server);
            world.model.restart(server.ordinal, false);
            world.view.started(server);
            new AccidentStarts(world.model).begin(server);
            server.machine = pinned ? node : server.machine;
        }
    }

    private void onNode(int node, String what, Consumer<ModelServer> fault) {
        List<ModelServer> there =
                servers().stream().filter(server -> server.machine == node).toList();
        world.fault(
                "node " + node + " with "
                        + there.stream().map(server -> server.ordinal).toList() + " " + what,
                () -> there.forEach(fault));
    }

    private void recover(ModelServer server) {
        server.side = 0;
        server.diskFull = false;
        if (server.uid.isEmpty()) {
            replace(server);
        } else {
            start(server);
        }
    }

    private void crash(ModelServer server) {
        String uid = server.uid;
        world.model.stop(server.ordinal);
        server.uid = uid;
    }

    /** The container restarts in the same pod. */
    private void start(ModelServer server) {
        if (!server.running && server.start == ModelServer.Start.NONE) {
            server.running = true;
            server.electable = false;
            server.claimWhatIsNotItsOwn();
            world.view.started(server);
            new AccidentStarts(world.model).begin(server);
        }
    }

    private List<ModelServer> servers() {
        return world.model.servers;
    }
}
