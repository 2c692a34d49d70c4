package io.redtier.operator.rediscluster.redis;

import io.redtier.operator.rediscluster.plan.Transfer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Follows the loads, full syncs and first rewrites of one Redis process across observations. Immutable.
 *
 * @param link identifies the process and its primary
 * @param done the bytes or keys that the current stage has processed
 * @param since the first observation of the current stage
 * @param syncs the full syncs that have started since the link was last stable
 * @param lastDown the last observation without a working link
 */
record TransferHistory(
        String link, Stage stage, long done, Instant since, Instant lastProgress, int syncs, Instant lastDown) {

    static final TransferHistory UNKNOWN =
            new TransferHistory("", Stage.NONE, 0, Instant.EPOCH, Instant.EPOCH, 0, Instant.EPOCH);

    /** A shorter stage is not worth an update of the status. */
    private static final Duration LONG = Duration.ofSeconds(5);

    /** Redis reports no progress while it frees the old data, or processes one large key. */
    private static final Duration STALLED = Duration.ofMinutes(3);

    private static final Duration STABLE = Duration.ofSeconds(30);

    private static final int SYNCS_OF_A_LOOP = 3;

    private static final String LOOP =
            "starts one full sync after another. Usually the writes during a sync exceed the primary's"
                    + " output buffer for replicas, or the replica's volume is full; the logs of both pods name the cause. Raise"
                    + " the memory limit, the replicas' limit in spec.config.client-output-buffer-limit, or spec.persistence.size";

    enum Stage {
        NONE,
        RECEIVING,
        LOADING,
        REWRITING
    }

    /** Returns the history after Redis has reported {@code info}, possibly during its first rewrite. */
    TransferHistory after(Info info, boolean firstRewrite, Instant now) {
        String current = info.text("run_id") + " " + info.text("master_host");
        if (!current.equals(link)) {
            return new TransferHistory(current, Stage.NONE, 0, now, Instant.EPOCH, 0, now)
                    .after(info, firstRewrite, now);
        }
        boolean syncing = info.reply().isSet("master_sync_in_progress");
        Stage next = stageOf(info, firstRewrite);
        long processed =
                switch (next) {
                    case NONE -> 0;
                    case RECEIVING -> info.number("master_sync_read_bytes");
                    case LOADING -> info.number("loading_loaded_bytes");
                    case REWRITING -> info.number("current_save_keys_processed");
                };
        boolean begins = next != stage || processed < done;
        boolean newSync = syncing && begins && !(stage == Stage.RECEIVING && next == Stage.LOADING);
        Instant down = info.reply().isLinkUp() ? lastDown : now;
        return new TransferHistory(
                link,
                next,
                processed,
                begins ? now : since,
                begins || processed > done ? now : lastProgress,
                down.plus(STABLE).isBefore(now) ? 0 : syncs + (newSync ? 1 : 0),
                down);
    }

    private static Stage stageOf(Info info, boolean firstRewrite) {
        if (info.isLoading() || info.reply().isSet("async_loading")) {
            return Stage.LOADING;
        }
        if (info.reply().isSet("master_sync_in_progress")) {
            return Stage.RECEIVING;
        }
        return firstRewrite ? Stage.REWRITING : Stage.NONE;
    }

    /** Returns the progress for the {@code info} that this history has last seen. */
    Transfer transfer(Info info, Instant now) {
        boolean recent = lastProgress.plus(STALLED).isAfter(now);
        boolean looping = syncs >= SYNCS_OF_A_LOOP && recent && !info.reply().isLinkUp();
        Optional<String> description = looping
                ? Optional.of(LOOP)
                : describe(info).filter(any -> !since.plus(LONG).isAfter(now));
        // The pod needs a moment to become ready after the last stage.
        boolean advancing = stage == Stage.NONE ? lastProgress.plus(STABLE).isAfter(now) : recent;
        return new Transfer(description, advancing && syncs < SYNCS_OF_A_LOOP, looping, info.waitingReplicas());
    }

    private Optional<String> describe(Info info) {
        return switch (stage) {
            case NONE -> Optional.empty();
            case RECEIVING ->
                Optional.of("has received " + share(info.number("master_sync_total_bytes")) + " of a full sync");
            case LOADING -> Optional.of("has loaded " + share(info.number("loading_total_bytes")) + " of its data");
            case REWRITING ->
                Optional.of("has written " + share(Math.max(1, info.number("current_save_keys_total")))
                        + " of its append-only file");
        };
    }

    /** Rounds down, because every new value rewrites the status. A diskless sync has no known total. */
    private String share(long total) {
        if (total > 0) {
            return Math.min(100, done * 10 / total * 10) + "%";
        }
        long mebibytes = done >> 20;
        long unit = 1;
        while (mebibytes / unit >= 20) {
            unit *= 10;
        }
        return mebibytes / unit * unit + " MiB";
    }
}
