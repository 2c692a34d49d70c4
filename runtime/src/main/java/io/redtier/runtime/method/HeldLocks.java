package io.redtier.runtime.method;

import io.redtier.runtime.LockHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The locks of the annotated methods that are on the current thread's call stack. A method leaves the stack when it
 * returns, even if its stage keeps the lock, so the next call in this thread does not share that lock. Thread-safe.
 */
final class HeldLocks {
    private static final ThreadLocal<Frame> TOP = new ThreadLocal<>();

    /** Identifies a lock; the owner tells apart the Redtier instances of a process. */
    record Name(Object owner, String lock, String key) {}

    private record Frame(Name name, LockHandle handle, Frame outer) {}

    private HeldLocks() {}

    /** Returns whether a calling method holds the lock, and has not lost it. */
    static boolean isHeld(Name name) {
        for (Frame frame = TOP.get(); frame != null; frame = frame.outer()) {
            if (frame.name().equals(name) && frame.handle().isHeld()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the locks of the calling methods, including lost ones. */
    static List<Name> names() {
        List<Name> names = new ArrayList<>();
        for (Frame frame = TOP.get(); frame != null; frame = frame.outer()) {
            names.add(frame.name());
        }
        return names;
    }

    /** Runs a method, whose nested calls may enter the lock again. */
    static Object call(Name name, LockHandle handle, Callable<?> method) throws Exception {
        Frame outer = TOP.get();
        TOP.set(new Frame(name, handle, outer));
        try {
            return method.call();
        } finally {
            if (outer == null) {
                TOP.remove();
            } else {
                TOP.set(outer);
            }
        }
    }
}
