package io.redtier.manifests.read;

import java.util.BitSet;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Makes SnakeYAML split tokens as kubectl does: a tab can separate tokens, and a colon can end an unquoted value, as in
 * {@code [catalog:]}. SnakeYAML classifies characters with {@code peek} and copies values with {@code prefix}, so values
 * keep their characters. Not thread-safe.
 */
final class KubectlReader extends StreamReader {

    /** The positions, in code points, of the blanks and indicators at the start of a line. */
    private final BitSet indenting = new BitSet();

    private int flowDepth;
    private int escaped = -1;
    private int blockColumn;
    private boolean expectsValue;
    private boolean afterPlainValue;
    private int anchorStart = -1;

    KubectlReader(String text) {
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

    /** The scanner chooses the next token with this method. */
    @Override
    public int peek() {
        return withTabAsSpace(0);
    }

    /** The scanner finds the end of a token with this method. */
    @Override
    public int peek(int offset) {
        int character = withTabAsSpace(offset);
        boolean belongsToValue = character == ':'
                && flowDepth > 0
                && getIndex() != anchorStart
                && ",]}".indexOf(super.peek(offset + 1)) >= 0;
        return belongsToValue ? '_' : character;
    }

    private int withTabAsSpace(int offset) {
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
        } else if (skipped == '&' || skipped == '*') {
            anchorStart = getIndex() + 1;
        } else if (skipped == '\\' && getIndex() != escaped) {
            escaped = getIndex() + 1;
        }
        super.forward(length);
    }
}
