package io.redtier.manifests.read;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * One result of a check, with its place in the files.
 *
 * @param line counted from 1; 0 if the finding concerns the whole file
 * @param object such as {@code CachePolicy shop/catalog}; null if the finding concerns no single object
 * @param reason for programs; the reason of the condition, if the operator would report the finding
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Finding(Severity severity, String file, int line, String object, String reason, String message) {

    /** How serious a finding is. The names are part of the JSON output. */
    public enum Severity {
        /** The API server or the operator would reject the object. */
        error,
        warning,
        /** The files do not say enough, so the check has made an assumption. */
        unchecked,
        /** A recommendation, which never fails a check. */
        note
    }

    public boolean isError() {
        return severity == Severity.error;
    }

    /** Returns an error as a warning, and any other finding unchanged. */
    public Finding atMostWarning() {
        return isError() ? new Finding(Severity.warning, file, line, object, reason, message) : this;
    }

    /** Returns the finding in the format of compilers, which editors and CI systems link to the file. */
    public String text() {
        return file + (line > 0 ? ":" + line : "") + ": " + severity + ": " + (object == null ? "" : object + ": ")
                + message;
    }
}
