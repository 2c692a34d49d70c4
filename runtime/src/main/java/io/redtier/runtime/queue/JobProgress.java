package io.redtier.runtime.queue;

import io.redtier.runtime.Job;
import io.redtier.runtime.JobEvent;
import io.redtier.runtime.JobLostException;
import io.redtier.runtime.queue.QueueStore.Claimed;
import io.redtier.runtime.queue.StreamQueue.Site;

/** Holds what a handler reports about one attempt of a job, and extends the job's lease with each report. */
final class JobProgress<T> {
    private final QueueWork<T> work;
    private final Claimed claimed;
    private final JobLease lease;

    private volatile int progress;
    private volatile String resultJson;

    /** {@link System#nanoTime} when the attempt began or last reported progress. */
    private volatile long progressed;

    private volatile boolean timedOut;

    /** @param before {@link JobSlots#nanoTime} before the job was claimed */
    JobProgress(QueueWork<T> work, Site site, Claimed claimed, long before) {
        this.work = work;
        this.claimed = claimed;
        this.progressed = System.nanoTime();
        this.lease = new JobLease(site, claimed, work.time(), before, () -> event(JobEvent.Type.Progress));
    }

    Job<T> job(T payload) {
        return new Handle(payload);
    }

    int percent() {
        return progress;
    }

    long progressed() {
        return progressed;
    }

    /** Makes the handler's further reports fail. */
    void timeOut() {
        timedOut = true;
    }

    boolean hasTimedOut() {
        return timedOut;
    }

    int resultLength() {
        String result = resultJson;
        return result == null ? 0 : result.length();
    }

    byte[] event(JobEvent.Type type) {
        String result = type == JobEvent.Type.Completed ? resultJson : null;
        return JobEvents.encode(new JobEvent(type, claimed.id(), claimed.attempt(), progress, null, result));
    }

    JobLease lease() {
        return lease;
    }

    /** The job as the handler sees it. */
    private final class Handle implements Job<T>, RunningJob {
        private final T payload;

        Handle(T payload) {
            this.payload = payload;
        }

        @Override
        public String id() {
            return claimed.id();
        }

        @Override
        public JobTrace trace() {
            return claimed.trace();
        }

        @Override
        public T payload() {
            return payload;
        }

        @Override
        public int attempt() {
            return claimed.attempt();
        }

        @Override
        public void progress(int percent) {
            if (percent < 0 || percent > 100) {
                throw new IllegalArgumentException("progress " + percent + " is out of range; use 0 to 100");
            }
            progress = percent;
            extend(percent);
        }

        @Override
        public void extend() {
            extend(null);
        }

        @Override
        public void result(Object result) {
            resultJson = work.codec().encodeResult(result);
        }

        @Override
        public void restartTimeout() {
            progressed = System.nanoTime();
        }

        private void extend(Integer percent) {
            restartTimeout();
            if (timedOut || !lease.extend(percent)) {
                throw new JobLostException(work.queue(), claimed.id());
            }
        }
    }
}
