package io.redtier.crdschema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class DescriptionsTest {

    @Test
    void removesNestedDescriptionsButNoPropertyOrDefaultOfThatName() {
        JsonNode schema = Serialization.unmarshal("""
                description: Root.
                default: {description: kept}
                properties:
                  description: {type: string, description: A field.}
                  list: {items: {description: An item., maxLength: 3}}
                  map: {additionalProperties: {description: A value., maxLength: 4}}
                """, JsonNode.class);

        assertThat(Descriptions.removeFrom(schema)).isEqualTo(Serialization.unmarshal("""
                default: {description: kept}
                properties:
                  description: {type: string}
                  list: {items: {maxLength: 3}}
                  map: {additionalProperties: {maxLength: 4}}
                """, JsonNode.class));
        assertThat(schema.has("description")).as("the original is unchanged").isTrue();
    }
}
