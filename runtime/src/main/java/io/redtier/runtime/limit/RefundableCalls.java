package io.redtier.runtime.limit;

import io.redtier.runtime.limit.LimitCall.Mode;
import io.redtier.runtime.redis.script.Script;
import io.redtier.runtime.redis.script.ScriptCall;
import io.redtier.runtime.redis.script.ScriptValues;
import java.util.List;

/** Builds the calls of {@code limits_refundable.lua}, for checks that {@link LimitCall#hasRequestId have an ID}. Pure functions. */
final class RefundableCalls {

    private static final Script SCRIPT = Script.loadWithFunction("memory", "limits", "limits_refundable");

    private RefundableCalls() {}

    /** Counts a request in limits whose keys share a slot, after the overdue refunds that the checks carry. */
    static ScriptCall count(List<LimitCall> checks) {
        List<String> keys = LimitCall.keys(checks);
        List<byte[]> arguments = LimitCall.arguments(Mode.COUNT, checks);
        arguments.set(0, ScriptValues.bytes(checks.size()));
        for (int i = 0; i < checks.size(); i++) {
            LimitCall check = checks.get(i);
            if (check.hasRequestId()) {
                for (long overdue : check.releasing()) {
                    keys.add(recordKey(keys.get(i), overdue));
                    arguments.add(ScriptValues.bytes("r" + (i + 1)));
                }
                keys.add(recordKey(keys.get(i), check.place()));
                arguments.add(ScriptValues.bytes("c" + (i + 1)));
            }
        }
        return new ScriptCall(SCRIPT, keys, arguments, null);
    }

    /** Returns the refund of a request whose place is known. It must be sent only once. */
    static ScriptCall firstRefund(LimitCall refund, long id) {
        return of("f1", refund, id);
    }

    /** Returns a refund that is safe to repeat. */
    static ScriptCall repeatedRefund(LimitCall check) {
        return of("r1", check, check.place());
    }

    /** Deletes the record of a request that stays counted. */
    static ScriptCall keep(LimitCall check) {
        return of("k1", check, check.place());
    }

    private static ScriptCall of(String action, LimitCall call, long id) {
        String counter = call.limit().key(call.subject());
        return new ScriptCall(
                SCRIPT,
                List.of(counter, recordKey(counter, id)),
                List.of(ScriptValues.bytes(1), call.limit().argument(Mode.REFUND, call), ScriptValues.bytes(action)),
                null);
    }

    private static String recordKey(String counter, long id) {
        return counter + ":request:" + Long.toHexString(id);
    }
}
