package io.redtier.manifests.read;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of one document. Each is parsed alone, so that a syntax error hides no other document.
 *
 * @param text with line feeds as line endings
 * @param firstLine in the file, counted from 1
 */
record Document(String text, int firstLine) {

    /** The API server's limit for a request. */
    static final int MAX_CHARACTERS = 3 << 20;

    private static final Pattern SEPARATOR = Pattern.compile("(?md)^---(?=\\s|\\z)");
    private static final Pattern JSON_OBJECT = Pattern.compile("(?:---)?\\s*+(\\{)\\s*+\"");
    private static final JsonFactory JSON = new JsonFactory();

    /** Characters that a JSON string may contain, but that YAML rejects or reads as line breaks. */
    private static final Pattern SPECIAL_IN_YAML = Pattern.compile("[\\x7f-\\x9f\\x{2028}\\x{2029}\\x{fffe}\\x{ffff}]");

    static List<Document> split(String file) {
        List<Document> documents = new ArrayList<>();
        Matcher separator = SEPARATOR.matcher(file);
        int start = 0;
        int line = 1;
        while (start < file.length()) {
            int end = separator.find(start + 1) ? separator.start() : file.length();
            Document document = new Document(file.substring(start, end), line);
            documents.add(document);
            line = document.lineAt(end - start);
            start = end;
        }
        return documents;
    }

    int lineAt(int offset) {
        return firstLine
                + (int) text.chars().limit(offset).filter(c -> c == '\n').count();
    }

    /** Returns the text of a line of the file, or an empty string if the line is outside this document. */
    String line(int number) {
        return number < firstLine
                ? ""
                : text.lines().skip((long) number - firstLine).findFirst().orElse("");
    }

    /** Returns what the YAML parser can read. JSON is YAML, except for tabs, some other characters, the escape of a slash, and several objects in a row. */
    List<Document> asYaml() throws SyntaxException {
        Matcher json = JSON_OBJECT.matcher(text);
        return json.lookingAt()
                ? new Document(text.substring(json.start(1)), lineAt(json.start(1))).jsonValues()
                : List.of(this);
    }

    void checkSize() throws SyntaxException {
        if (text.length() > MAX_CHARACTERS) {
            throw new SyntaxException(
                    firstLine, "the document has more than " + (MAX_CHARACTERS >> 20) + " MiB; split it into several");
        }
    }

    private static String jsonAsYaml(String json) {
        return SPECIAL_IN_YAML
                .matcher(json.replace('\t', ' ').replace("\\\\", "\\x5c").replace("\\/", "/"))
                .replaceAll(found ->
                        "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
    }

    private List<Document> jsonValues() throws SyntaxException {
        List<Document> values = new ArrayList<>();
        try (JsonParser parser = JSON.createParser(text.toCharArray())) {
            while (parser.nextToken() != null) {
                int start = (int) parser.currentTokenLocation().getCharOffset();
                int line = firstLine + parser.currentTokenLocation().getLineNr() - 1;
                parser.skipChildren();
                int end = (int) parser.currentLocation().getCharOffset();
                values.add(new Document(jsonAsYaml(text.substring(start, end)), line));
            }
            return values;
        } catch (JsonProcessingException e) {
            throw new SyntaxException(
                    firstLine + (e.getLocation() == null ? 0 : e.getLocation().getLineNr() - 1),
                    "invalid JSON: "
                            + e.getOriginalMessage().replaceFirst("(?s) \\((start marker|for \\w+ starting) at.*", ""));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
