package io.redtier.manifests.read;

import java.util.BitSet;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Lets tabs separate tokens, as kubectl does. SnakeYAML classifies characters with {@code peek} and copies values with
 * {@code prefix}, so a tab inside a value stays a tab. Not thread-safe.
 */
final class TabReader extends StreamReader {

    /** The positions, in code points, of the blanks and indicators at the start of a line. */
    private final BitSet indenting = new BitSet();

    private int flowDepth;
    private int escaped = -1;
    private int blockColumn;
    private boolean expectsValue;
    private boolean afterPlainValue;

    TabReader(String text) {
        super(text);
        int[] characters = text.codePoints().toArray();
        boolean indentation = true;
        for (int i = 0; i < characters.length; i++) {
            int character = characters[i];
            boolean indicator =
                    "-?:".indexOf(character) >= 0 && i + 1 < characters.length && isBlank(characters[i + 1]);
            indentation = character == '\n' || (indentation && (isBlank(character) || indicator));
            if (indentation) {
                indenting.set(i);
            }
        }
    }

    private static boolean isBlank(int character) {
        return character == ' ' || character == '\t';
    }

    @Override
    public int peek() {
        return peek(0);
    }

    @Override
    public int peek(int offset) {
        int character = super.peek(offset);
        if (character != '\t') {
            return character;
        }
        int position = getIndex() + offset;
        if (position == escaped) {
            return 't';
        }
        boolean continuesValue = afterPlainValue && getColumn() + offset > blockColumn;
        return flowDepth == 0 && indenting.get(position) && !continuesValue ? '\t' : ' ';
    }

    @Override
    public String prefixForward(int length) {
        afterPlainValue = expectsValue;
        return super.prefixForward(length);
    }

    /** The scanner skips only syntax with this method, never brackets in values or comments. */
    @Override
    public void forward(int length) {
        int skipped = length == 1 ? super.peek(0) : 0;
        if (skipped > ' ') {
            afterPlainValue = false;
            expectsValue = skipped == ':' || indenting.get(getIndex());
            int lineStart = getIndex() - getColumn();
            blockColumn = Math.min(getColumn(), indenting.nextClearBit(lineStart) - lineStart);
        }
        if (skipped == '[' || skipped == '{') {
            flowDepth++;
        } else if (skipped == ']' || skipped == '}') {
            flowDepth--;
        } else if (skipped == '\\' && getIndex() != escaped) {
            escaped = getIndex() + 1;
        }
        super.forward(length);
    }
}
