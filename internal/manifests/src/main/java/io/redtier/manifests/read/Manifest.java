package io.redtier.manifests.read;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.redtier.manifests.read.Finding.Severity;

/** One Kubernetes object of a file. Callers must not change its JSON. */
public final class Manifest {

    private final String file;
    private final ObjectNode json;
    private final Lines lines;
    private final String defaultNamespace;

    Manifest(String file, ObjectNode json, Lines lines, String defaultNamespace) {
        this.file = file;
        this.json = json;
        this.lines = lines;
        this.defaultNamespace = defaultNamespace;
    }

    /** Returns the object as kubectl would send it. */
    public ObjectNode json() {
        return json;
    }

    public String apiVersion() {
        return json.path("apiVersion").asText("");
    }

    /** Returns the API group, which is empty for the core group. */
    public String group() {
        return apiVersion().substring(0, Math.max(0, apiVersion().indexOf('/')));
    }

    public String kind() {
        return json.path("kind").asText("");
    }

    public String name() {
        return json.at("/metadata/name").asText("");
    }

    public String namespace() {
        String given = json.at("/metadata/namespace").asText("");
        return given.isEmpty() ? defaultNamespace : given;
    }

    public String file() {
        return file;
    }

    /** Returns {@code file:line} of the object's start. */
    public String place() {
        return file + ":" + lines.line();
    }

    /** Returns a finding at the field that the message starts with. */
    public Finding finding(Severity severity, String reason, String message) {
        return findingAt(message, severity, reason, message);
    }

    /** Returns a finding at a field such as {@code spec.limits.per-user.key[0]}. */
    public Finding findingAt(String field, Severity severity, String reason, String message) {
        String object = (kind() + (name().isEmpty() ? "" : " " + namespace() + "/" + name())).strip();
        return new Finding(severity, file, lines.find(field), object.isEmpty() ? null : object, reason, message);
    }
}
