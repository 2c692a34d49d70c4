package io.redtier.apps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A page whose sections have whole applications: files to paste, and a command that runs them.
 *
 * @param text all of it
 */
record Page(String text) {

    private static final Pattern FILE = Pattern.compile("`([^`\n]+)`:\n\n```[a-z]+\n(.*?)```\n", Pattern.DOTALL);
    private static final Pattern COMMAND = Pattern.compile("Run it: `(?:REDTIER_POLICY_DIR=(\\S+) )?mvn ([^`]+)`");
    private static final Pattern JAR =
            Pattern.compile("`mvn ([^`&]+) && (?:REDTIER_POLICY_DIR=(\\S+) )?java (-jar [^`]+)`");
    private static final Pattern INSTALL = Pattern.compile("```sh\n\\./mvnw (.+)\n");
    private static final Pattern MODULE = Pattern.compile("`([a-z/]+)` for ");

    static Page read(Path file) throws IOException {
        return new Page(Files.readString(file));
    }

    /**
     * Writes the application of a section into a folder, with the files that stand before all sections.
     *
     * @param redis in the place of the one that the page has people start
     */
    PageApp app(String section, Path folder, Path repository, String redis) throws IOException {
        String own = section(section);
        List<MatchResult> files = FILE.matcher(own).results().toList();
        assertThat(files).as("files of " + section).hasSizeGreaterThanOrEqualTo(2);
        assertThat(files.stream()
                        .mapToLong(file -> file.group(2).lines().count())
                        .sum())
                .as("lines to paste")
                .isLessThanOrEqualTo(40);
        paste((introduction() + own).replace("127.0.0.1:6379", redis), folder);
        MatchResult command = find(COMMAND, own);
        return new PageApp(folder, repository, command.group(1), command.group(2));
    }

    /** Adds the files of a subsection, and those at the start of its section, to an app. */
    void extend(PageApp app, String section, String subsection) throws IOException {
        List<String> parts = List.of(section(section).split("\n### ", -1));
        String own = parts.stream()
                .filter(part -> part.startsWith(subsection + "\n"))
                .findFirst()
                .orElseThrow();
        paste(parts.get(0) + own, app.folder());
    }

    /** Adds the files of a section to an app. */
    void extend(PageApp app, String section) throws IOException {
        paste(section(section), app.folder());
    }

    /** Packages an app as its section says, and returns the app that runs the jar. */
    PageApp packaged(PageApp app, String section) throws Exception {
        MatchResult commands = find(JAR, section(section));
        new PageApp(app.folder(), app.repository(), null, commands.group(1)).runToItsEnd();
        return new PageApp(app.folder(), app.repository(), commands.group(2), commands.group(3), Path.of("java"));
    }

    /** Returns the arguments with which Maven installs the libraries of all apps. */
    String installArguments() {
        String modules = MODULE.matcher(introduction())
                .results()
                .map(module -> module.group(1))
                .collect(Collectors.joining(","));
        return find(INSTALL, introduction()).group(1).replace("MODULE", modules);
    }

    /** Writes the code blocks to their files. A second block for a file is appended. */
    private static void paste(String part, Path folder) throws IOException {
        for (MatchResult file : FILE.matcher(part).results().toList()) {
            Path target = folder.resolve(file.group(1));
            Files.createDirectories(target.getParent());
            Files.writeString(target, file.group(2), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private static MatchResult find(Pattern pattern, String part) {
        Matcher command = pattern.matcher(part);
        assertThat(command.find()).as("a command that matches %s", pattern).isTrue();
        return command;
    }

    private String introduction() {
        return text.substring(0, text.indexOf("\n## "));
    }

    private String section(String title) {
        int start = text.indexOf("\n## " + title + "\n");
        assertThat(start).as("section " + title).isPositive();
        return text.substring(start, text.indexOf("\n## ", start + 1));
    }
}
