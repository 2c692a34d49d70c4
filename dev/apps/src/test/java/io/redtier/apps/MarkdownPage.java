package io.redtier.apps;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** The destinations of a Markdown file's links and images, and the anchors that GitHub gives the file. */
record MarkdownPage(List<String> destinations, Set<String> anchors) {

    private static final Parser PARSER =
            Parser.builder().extensions(List.of(TablesExtension.create())).build();
    private static final Pattern HTML_ANCHOR = Pattern.compile("\\s(?:id|name)=\"([^\"]+)\"");
    private static final Pattern HTML_LINK = Pattern.compile("\\s(?:href|src)=\"([^\"]+)\"");

    static MarkdownPage parse(String markdown) {
        MarkdownPage page = new MarkdownPage(new ArrayList<>(), new HashSet<>());
        page.collect(PARSER.parse(markdown));
        return page;
    }

    private void collect(Node node) {
        if (node instanceof Link link) {
            destinations.add(link.getDestination());
        } else if (node instanceof Image image) {
            destinations.add(image.getDestination());
        } else if (node instanceof Heading) {
            addHeading(text(node));
        } else if (node instanceof HtmlInline html) {
            addHtml(html.getLiteral());
        } else if (node instanceof HtmlBlock html) {
            addHtml(html.getLiteral());
        }
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            collect(child);
        }
    }

    /** Adds the heading in lower case, without punctuation, and with a number if it repeats an earlier heading. */
    private void addHeading(String heading) {
        String slug = heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
        String anchor = slug;
        for (int repeat = 1; !anchors.add(anchor); repeat++) {
            anchor = slug + "-" + repeat;
        }
    }

    private void addHtml(String html) {
        HTML_ANCHOR.matcher(html).results().forEach(match -> anchors.add(match.group(1)));
        HTML_LINK.matcher(html).results().forEach(match -> destinations.add(match.group(1)));
    }

    private static String text(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        }
        if (node instanceof Code code) {
            return code.getLiteral();
        }
        StringBuilder text = new StringBuilder();
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            text.append(text(child));
        }
        return text.toString();
    }
}
