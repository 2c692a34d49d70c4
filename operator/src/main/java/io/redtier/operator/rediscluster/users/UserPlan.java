package io.redtier.operator.rediscluster.users;

import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.acl.WorkloadCommands;
import io.redtier.operator.acl.WorkloadUser;
import io.redtier.operator.rediscluster.model.InternalPasswords;
import io.redtier.operator.rediscluster.model.InternalPasswords.Owner;
import io.redtier.operator.rediscluster.model.InternalUsers;
import io.redtier.operator.rediscluster.model.Passwords;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ACL users that the nodes of a RedisCluster are to have. Immutable.
 *
 * @param internal passwords of the users that the RedisCluster itself needs
 * @param given the users of the spec
 * @param workloads the user for apps, and those of workloads with policies
 * @param defaultHash hash of the administrator's password; empty while that is not known
 * @param previous hashes of passwords that work beside the new ones for a while, by user; not those of workloads
 * @param restrictedHash the first password hash of the {@link RestrictedDefaultUser}; empty if default is the administrator
 * @param loadsDumps whether apps and workloads may run the LOADCHUNK commands
 */
public record UserPlan(
        InternalPasswords internal,
        SpecUsers given,
        List<AclUser> workloads,
        String defaultHash,
        Map<String, String> previous,
        Optional<String> restrictedHash,
        boolean loadsDumps) {

    /** Creates a plan whose administrator is the user default. */
    public UserPlan(
            InternalPasswords internal,
            SpecUsers given,
            List<AclUser> workloads,
            String defaultHash,
            Map<String, String> previous) {
        this(internal, given, workloads, defaultHash, previous, Optional.empty(), true);
    }

    /**
     * A Secret takes 1 MiB: about 300 workloads, 2 to 3 KiB each. Nodes learn of further ones within seconds of their
     * start.
     */
    private static final int MOST_OF_A_SECRET = 900_000;

    /** All users of one kind of node besides the administrator, and the names of those to be left as they are. */
    public record Users(List<AclUser> users, Set<String> undecided, Set<String> defaultHashes, String administrator) {

        /**
         * The same for a node of mode Cluster, which lets replicas in by the key of its shard.
         *
         * @param key empty where it has none; then the user of replicas stays as it is
         */
        public Users withShardKey(String key) {
            String replication = Owner.REPLICATION.user();
            List<AclUser> own = new ArrayList<>(users);
            own.removeIf(user -> user.name().equals(replication));
            Set<String> left = new HashSet<>(undecided);
            if (key.isEmpty()) {
                left.add(replication);
            } else {
                own.add(InternalUsers.replication(key));
            }
            return new Users(own, left, defaultHashes, administrator);
        }
    }

    /**
     * The users of data nodes.
     *
     * @param commands which of {@link WorkloadCommands} they have that not every server has
     */
    public Users onDataNodes(Set<String> commands) {
        List<AclUser> users = new ArrayList<>(InternalUsers.onDataNodes(internal));
        users.addAll(given.users());
        Set<String> allowed = ofWorkloads(commands);
        workloads.forEach(user -> users.add(
                user.name().equals(ClientUser.NAME)
                        ? ClientUser.on(commands, user, loadsDumps)
                        : WorkloadCommands.on(allowed, user)));
        return complete(users);
    }

    private Set<String> ofWorkloads(Set<String> commands) {
        return commands.stream()
                .filter(command -> loadsDumps || !WorkloadCommands.loadsDumps(command))
                .collect(Collectors.toSet());
    }

    /** The users of sentinels. Every client may ask them who the primary is. */
    public Users onSentinels() {
        List<AclUser> users = new ArrayList<>(InternalUsers.onSentinels(internal));
        given.users().forEach(user -> users.add(client(user, SpecUsers.mark(user.name()))));
        workloads.forEach(user -> users.add(client(user, null)));
        return complete(users);
    }

    /** Returns the users of a sentinel that has these {@link SentinelAliases}. */
    Users onSentinels(Set<String> aliases) {
        Users plain = onSentinels();
        return new Users(
                plain.users().stream()
                        .map(user -> SentinelAliases.addTo(user, aliases))
                        .toList(),
                plain.undecided(),
                plain.defaultHashes(),
                plain.administrator());
    }

    /** Adds the previous passwords, and the restricted user default. */
    private Users complete(List<AclUser> users) {
        List<AclUser> all = new ArrayList<>();
        users.forEach(user -> all.add(user.accepting(previous.get(user.name()))));
        restrictedHash.ifPresent(hash -> all.add(0, RestrictedDefaultUser.of(all, hash)));
        return new Users(all, given.undecided(), defaultHashes(), administrator());
    }

    private String administrator() {
        return restrictedHash.isPresent() ? AuthSpec.ADMINISTRATOR : Passwords.DEFAULT_USER;
    }

    private Set<String> defaultHashes() {
        return defaultHash.isEmpty()
                ? Set.of()
                : Stream.of(defaultHash, previous.getOrDefault(administrator(), defaultHash))
                        .collect(Collectors.toSet());
    }

    private static AclUser client(AclUser user, String mark) {
        List<String> rules = new ArrayList<>(InternalUsers.CLIENT_ON_SENTINELS);
        if (mark != null) {
            rules.add(mark);
        }
        return new AclUser(user.name(), user.passwordHash(), rules)
                .accepting(user.secondPassword().orElse(null));
    }

    /**
     * The lines with which data nodes are started. One that Redis refuses would keep a node from starting, so users are
     * in it only once a node has taken them, and until then as they were; the internal ones and that for apps every
     * version takes.
     *
     * @param commands which of {@link WorkloadCommands} nodes have that not every server has
     * @param proven whether a node has taken the user with this line, not counting these
     * @param before the file as it is
     */
    public String dataNodesFile(Set<String> commands, Predicate<String> proven, String before) {
        Map<String, String> linesBefore = UserChange.byName(before.lines().toList());
        Set<String> certain = Stream.concat(
                        Stream.of(ClientUser.NAME, Passwords.DEFAULT_USER),
                        Stream.of(Owner.values()).map(Owner::user))
                .collect(Collectors.toSet());
        Stream<String> decided = onDataNodes(commands).users().stream()
                .map(user -> certain.contains(user.name()) || proven.test(WorkloadCommands.everywhere(user.line()))
                        ? user.line()
                        : Optional.ofNullable(linesBefore.get(user.name()))
                                .map(line -> WorkloadCommands.limitedTo(ofWorkloads(commands), line))
                                .orElse(null));
        Stream<String> undecided = given.undecided().stream().sorted().map(linesBefore::get);
        StringBuilder file = new StringBuilder();
        int room = MOST_OF_A_SECRET - sentinelsFile().length();
        Stream.concat(decided, undecided)
                .filter(Objects::nonNull)
                // Without a line, a node is told of the workload as soon as it answers.
                .filter(line -> !WorkloadUser.isLine(line) || file.length() + line.length() < room)
                .forEach(line -> file.append(line).append('\n'));
        return file.toString();
    }

    /** The lines with which sentinels are started. */
    public String sentinelsFile() {
        return file(onSentinels().users().stream().map(AclUser::line));
    }

    private static String file(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining());
    }
}
