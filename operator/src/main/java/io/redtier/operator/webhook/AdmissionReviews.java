package io.redtier.operator.webhook;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.zjsonpatch.JsonDiff;
import io.redtier.compiler.injection.InjectionRules;
import io.redtier.operator.admission.NamespaceLimits;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/**
 * Answers {@code AdmissionReview} v1 requests about pods, without calling the API server. Whatever is wrong, the
 * pod starts, with a warning; unless it is not to start without its sidecar. Thread-safe.
 */
@ApplicationScoped
public class AdmissionReviews {
    private static final Logger LOG = Logger.getLogger(AdmissionReviews.class);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9-]{1,63}");

    private final InjectionSettings settings;
    private final KubernetesSerialization serialization;

    public AdmissionReviews(InjectionSettings settings, KubernetesSerialization serialization) {
        this.settings = settings;
        this.serialization = serialization;
    }

    /**
     * The answer to a review.
     *
     * @param mayDeny whether a pod that requires its sidecar is denied if it can't have it
     * @throws JsonProcessingException if it is no JSON object with a request
     */
    public String answer(String review, boolean mayDeny, NamespaceLimits limits, JobOwner owner)
            throws JsonProcessingException {
        JsonNode request = request(review);
        ObjectNode answer =
                JSON.createObjectNode().put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
        ObjectNode response = answer.putObject("response")
                .put("uid", request.path("uid").asText())
                .put("allowed", true);
        try {
            inject(request, response, mayDeny, limits, owner);
        } catch (JsonProcessingException | RuntimeException e) {
            LOG.errorf(
                    e,
                    "Cannot parse a pod in namespace %s",
                    request.path("namespace").asText());
            response.remove("patch");
            response.remove("patchType");
            String why = "nothing is injected, because " + e.getMessage();
            if (mayDeny) {
                deny(response, why);
            } else {
                response.putArray("warnings").add("Redtier: " + why);
            }
        }
        return answer.toString();
    }

    static JsonNode request(String review) throws JsonProcessingException {
        if (review.isEmpty()) {
            throw new JsonParseException("the review is empty");
        }
        return JSON.readTree(review).path("request");
    }

    /** Returns the namespace whose limits apply to the reviewed pod; empty for an invalid name and for the self-test. */
    static Optional<String> namespace(JsonNode request) {
        return Optional.of(request.path("namespace").asText())
                .filter(name -> NAMESPACE.matcher(name).matches()
                        && !request.path("uid").asText().equals(WebhookSelfTest.UID));
    }

    private void inject(JsonNode request, ObjectNode response, boolean mayDeny, NamespaceLimits limits, JobOwner owner)
            throws JsonProcessingException {
        Pod asked = serialization.unmarshal(request.path("object").toString(), Pod.class);
        // Of the same model, so that the patch holds only what is changed.
        JsonNode before = JSON.readTree(serialization.asJson(asked));
        Injection injection = Injection.of(
                owner.mark(asked),
                request.path("namespace").asText(),
                limits,
                settings,
                UUID.randomUUID().toString());
        String problem = injection.refusal() == null ? owner.problem() : injection.refusal();
        if (mayDeny && injection.isRequired() && problem != null) {
            deny(response, problem);
            return;
        }
        JsonNode patch = JsonDiff.asJson(before, JSON.readTree(serialization.asJson(injection.pod())));
        if (!patch.isEmpty()) {
            response.put("patchType", "JSONPatch")
                    .put(
                            "patch",
                            Base64.getEncoder().encodeToString(patch.toString().getBytes(StandardCharsets.UTF_8)));
        }
        if (!injection.warnings().isEmpty()) {
            injection.warnings().forEach(response.putArray("warnings")::add);
        }
        if (owner.problem() != null) {
            response.withArrayProperty("warnings").add("Redtier: " + owner.problem());
        }
    }

    /** Its words stand in the Events of the pod's ReplicaSet or StatefulSet. */
    private static void deny(ObjectNode response, String why) {
        response.put("allowed", false)
                .putObject("status")
                .put("code", HttpURLConnection.HTTP_FORBIDDEN)
                .put("reason", "Forbidden")
                .put(
                        "message",
                        why + ". The pod's label " + InjectionRules.LABEL + ": " + InjectionRules.REQUIRED
                                + " prevents it from starting without the sidecar; set the label to \"true\""
                                + " to allow that");
    }
}
