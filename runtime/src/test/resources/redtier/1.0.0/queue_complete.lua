-- Ends a job well, see queue_end. KEYS 5, if it is there, is the set of forgotten jobs.
-- Reply 0 another worker has it, nothing written; else it has ended
-- Safe to repeat.
return queue_end(KEYS[5])
