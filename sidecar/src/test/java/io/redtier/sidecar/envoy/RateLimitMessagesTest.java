package io.redtier.sidecar.envoy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.envoyproxy.envoy.service.ratelimit.v3.RateLimitRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

/** Compares the decoder with the official message classes. */
class RateLimitMessagesTest {
    private static RateLimitRequest request(List<List<String>> descriptors) {
        RateLimitRequest.Builder request =
                RateLimitRequest.newBuilder().setDomain("domain").setHitsAddend(3);
        for (List<String> values : descriptors) {
            var descriptor = request.addDescriptorsBuilder();
            descriptor.getLimitBuilder().setRequestsPerUnit(5);
            values.forEach(
                    value -> descriptor.addEntriesBuilder().setKey("header.x").setValue(value));
        }
        return request.build();
    }

    @Property(seed = "47", tries = 200)
    void readsTheEntriesOfAllDescriptors(
            @ForAll @Size(max = 4) List<@Size(max = 4) List<@StringLength(max = 200) String>> descriptors)
            throws IOException {
        RateLimitMessages.Request read =
                RateLimitMessages.read(request(descriptors).toByteArray(), 0);

        assertThat(read.descriptors()).isEqualTo(descriptors.size());
        assertThat(read.entries())
                .isEqualTo(descriptors.stream()
                        .flatMap(List::stream)
                        .map(value -> Map.entry("header.x", value))
                        .toList());
    }

    @Property(seed = "47", tries = 500)
    void aCorruptMessageCausesOnlyAnIoException(@ForAll @IntRange(max = 1000) int position, @ForAll byte value) {
        byte[] bytes = request(List.of(List.of("a", "b"), List.of("c"))).toByteArray();
        bytes[position % bytes.length] = value;

        assertThat(catchThrowable(() -> RateLimitMessages.read(bytes, 0)))
                .matches(thrown -> thrown == null || thrown instanceof IOException);
    }
}
