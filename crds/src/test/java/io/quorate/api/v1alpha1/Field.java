package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is said of fields of every kind, in the words of a CRD's schema. */
final class Field {

    private static final String API_VERSION = "^([a-z0-9]([-.a-z0-9]*[a-z0-9])?/)?v[0-9][a-z0-9]*$";
    private static final String DURATION = "^([0-9]+([.][0-9]+)?(h|m|s|ms))+$";
    private static final String LABEL = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$";
    private static final String OBJECT_NAME = "^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$";

    private Field() {}

    /** A text of a certain form. A pattern would do, but the API server would tell people the pattern and nothing else. */
    static void form(JSONSchemaProps field, long most, String pattern, String message) {
        field.setMaxLength(most);
        field.setXKubernetesValidations(List.of(rule(matches(pattern), message)));
    }

    static String matches(String pattern) { return "self.matches(r'" + pattern + "')"; }

    static void label(JSONSchemaProps name, String what) {
        form(name, 63, LABEL, "must be " + what + ", and contain only lowercase letters, digits and '-'");
    }

    static void apiVersion(JSONSchemaProps field) {
        form(field, 253, API_VERSION, "must be an API version, such as v1 or apps/v1");
    }

    static void number(JSONSchemaProps field, int standard, int least, int most) {
        field.setDefault(JsonNodeFactory.instance.numberNode(standard));
        field.setMinimum((double) least);
        field.setMaximum((double) most);
    }

    static void length(JSONSchemaProps field, long least, long most) {
        field.setMinLength(least);
        field.setMaxLength(most);
    }

    static void objectName(JSONSchemaProps field, long most, String what) {
        form(field, most, OBJECT_NAME, "must be " + what + ", and contain only lowercase letters, digits, '-' and '.'");
    }

    static void nodeName(JSONSchemaProps field) {
        objectName(field, 240, "a node name as kubectl get nodes shows it, such as worker-1");
    }

    static void groupName(JSONSchemaProps field) {
        objectName(field, 63, "the name of a ResourceGroup in the same namespace, such as orders-db");
    }

    static void duration(JSONSchemaProps field, String least, String most, String name) {
        duration(field, least, most, name, "");
    }

    /** @param why it has these limits, as the rest of the sentence */
    static void duration(JSONSchemaProps field, String least, String most, String name, String why) {
        var example = least.endsWith("m") ? "10m or 1h30m" : "20s or 1m30s";
        field.setMaxLength(16L);
        // The form alone tells what is no duration, and the limits alone let "+20s" pass.
        field.setXKubernetesValidations(List.of(rule(matches(DURATION) + " && duration(self) >= duration('" + least
                + "') && duration(self) <= duration('" + most + "')",
                name + ": must be a duration from " + least + " to " + most + ", such as " + example + why)));
    }

    static void defaults(JSONSchemaProps object, String... pairs) {
        ObjectNode whole = JsonNodeFactory.instance.objectNode();
        for (int i = 0; i < pairs.length; i += 2) {
            object.getProperties().get(pairs[i]).setDefault(JsonNodeFactory.instance.textNode(pairs[i + 1]));
            whole.put(pairs[i], pairs[i + 1]);
        }
        object.setDefault(whole);
    }

    /**
     * What is said of an object before any operator has looked at it: tools that wait for it would take it for ready, and
     * nobody would learn that no operator is there.
     *
     * @param summary type of the condition that people look at
     */
    static void unseen(JSONSchemaProps status, String summary) {
        var conditions = JsonNodeFactory.instance.arrayNode();
        conditions.add(unseen(summary, "Unknown"));
        if (!summary.equals("Ready")) {
            conditions.add(unseen("Reconciling", "True"));
        }
        status.setDefault(JsonNodeFactory.instance.objectNode().set("conditions", conditions));
    }

    private static ObjectNode unseen(String type, String answer) {
        return JsonNodeFactory.instance.objectNode().put("type", type).put("status", answer).put("reason", "Pending")
                .put("message", "No operator has reconciled this object yet. If this persists, check that the Quorate"
                        + " operator is running and that it watches this namespace.")
                .put("lastTransitionTime", "1970-01-01T00:00:00Z");
    }

    static void conditions(JSONSchemaProps status) {
        keyed(status.getProperties().get("conditions"), "type");
        var condition = status.getProperties().get("conditions").getItems().getSchema();
        condition.setRequired(List.of("type", "status", "reason", "message", "lastTransitionTime"));
        var fields = condition.getProperties();
        fields.get("type").setDescription("The type of the condition.");
        fields.get("status").setDescription("The status of the condition: True, False or Unknown.");
        fields.get("reason").setDescription("The machine-readable reason for the status.");
        fields.get("message").setDescription("A human-readable explanation, with a remedy if there is one.");
        fields.get("lastTransitionTime").setDescription("The time at which the status last changed.");
        fields.get("observedGeneration").setDescription("The generation of the spec on which the condition is based.");
    }

    static void keyed(JSONSchemaProps list, String key) {
        list.setXKubernetesListType("map");
        list.setXKubernetesListMapKeys(List.of(key));
    }

    static ValidationRule rule(String rule, String message) {
        var validation = new ValidationRule();
        validation.setRule(rule);
        validation.setMessage(message);
        return validation;
    }

    static void nodeSelector(Map<String, JSONSchemaProps> fields, String name) {
        fields.get("matchLabels").setDescription("Labels that the node must have, with these values.");
        fields.get("matchLabels").setMaxProperties(64L);
        length(fields.get("matchLabels").getAdditionalProperties().getSchema(), 0, 63);
        var expressions = fields.get("matchExpressions");
        expressions.setXKubernetesListType("atomic");
        expressions.setMaxItems(16L);
        requirement(expressions.getItems().getSchema(), name);
        expressions.setDescription("Label requirements. The node must meet all of them.");
        var requirement = expressions.getItems().getSchema().getProperties();
        requirement.get("key").setDescription("The key of the label.");
        requirement.get("operator").setDescription("In, NotIn, Exists or DoesNotExist.");
        requirement.get("values").setDescription("The label values. Required with In and NotIn.");
    }

    private static void requirement(JSONSchemaProps requirement, String name) {
        requirement.setRequired(List.of("key", "operator"));
        requirement.setXKubernetesValidations(List.of(rule(
                "(self.operator in ['In', 'NotIn']) == (has(self.values) && self.values.size() > 0)",
                name + ".matchExpressions[].values: is required with In and NotIn, and not allowed with any other operator")));
        var fields = requirement.getProperties();
        length(fields.get("key"), 1, 317);
        length(fields.get("operator"), 1, 16);
        fields.get("operator").setEnum(Stream.of("DoesNotExist", "Exists", "In", "NotIn")
                .<JsonNode>map(JsonNodeFactory.instance::textNode).collect(Collectors.toList()));
        fields.get("values").setXKubernetesListType("atomic");
        fields.get("values").setMaxItems(64L);
        length(fields.get("values").getItems().getSchema(), 0, 63);
    }
}
