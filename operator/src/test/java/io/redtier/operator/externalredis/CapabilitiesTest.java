package io.redtier.operator.externalredis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CapabilitiesTest {

    private static final Capabilities PLAIN = new Capabilities(false, List.of());
    private static final Capabilities PROXY = new Capabilities(true, List.of("WAIT"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BUSY Redis is busy running a script",
                "LOADING Redis is loading the dataset in memory",
                "ERR upstream failure"
            })
    void aTransientErrorChangesNothing(String reply) {
        Optional<String> error = Optional.of(reply);

        assertThat(PLAIN.lacks("WAIT", error, true)).isFalse();
        assertThat(PLAIN.isShardedAfter(error)).isFalse();
        assertThat(PROXY.lacks("WAIT", error, true)).isTrue();
        assertThat(PROXY.isShardedAfter(error)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ERR unknown command 'WAIT'", "ERR Unsupported command", "ERR command is disabled"})
    void aRejectedCommandIsMissing(String reply) {
        assertThat(PLAIN.lacks("WAIT", Optional.of(reply), false)).isTrue();
    }

    @Test
    void aForbiddenCommandIsMissingIfWorkloadsShareTheUser() {
        Optional<String> error = Optional.of("NOPERM User app has no permissions to run the 'wait' command");

        assertThat(PLAIN.lacks("WAIT", error, true)).isTrue();
        assertThat(PLAIN.lacks("WAIT", error, false)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ERR The user executing the script can't run this command or subcommand",
                "ERR ACL failure in script: User app has no permissions to run the 'time' command"
            })
    void aCommandThatIsForbiddenInScriptsIsMissingIfWorkloadsShareTheUser(String reply) {
        assertThat(ScriptProbe.isMissing(Optional.of(reply), true, false)).isTrue();
        assertThat(ScriptProbe.isMissing(Optional.of(reply), false, true)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScriptThatDidNotRunChangesNothing(boolean before) {
        assertThat(ScriptProbe.isMissing(Optional.empty(), true, before)).isEqualTo(before);
    }

    @Test
    void aDefiniteReplyReplacesThePreviousResult() {
        assertThat(PROXY.lacks("WAIT", Optional.empty(), true)).isFalse();
        assertThat(PROXY.isShardedAfter(Optional.empty())).isFalse();
        assertThat(PLAIN.isShardedAfter(Optional.of("CROSSSLOT Keys in request don't hash to the same slot")))
                .isTrue();
    }
}
