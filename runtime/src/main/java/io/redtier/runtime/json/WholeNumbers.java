package io.redtier.runtime.json;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;

/** Fails where Jackson would drop the fraction of a number to fit it into an int or a long. Not thread-safe. */
final class WholeNumbers extends JsonParserDelegate {
    WholeNumbers(JsonParser parser) {
        super(parser);
    }

    @Override
    public int getValueAsInt() throws IOException {
        requireWhole();
        return super.getValueAsInt();
    }

    @Override
    public long getValueAsLong() throws IOException {
        requireWhole();
        return super.getValueAsLong();
    }

    private void requireWhole() throws IOException {
        if (hasToken(JsonToken.VALUE_NUMBER_FLOAT)
                && getDecimalValue().stripTrailingZeros().scale() > 0) {
            throw new JsonParseException(this, "the number has a fraction, but its type is an integer type");
        }
    }
}
