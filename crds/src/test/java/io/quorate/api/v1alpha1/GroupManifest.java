package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rules of a {@link ResourceGroup} that annotations have no words for. */
final class GroupManifest {

    private static final long EXPRESSION = 1024;
    private static final int MOST_RESOURCES = 16;

    private GroupManifest() {}

    static void refine(JSONSchemaProps root, JSONSchemaProps spec) {
        root.setDescription(
                "A ResourceGroup runs at most one instance of a workload on one of its nodes, and moves it to another one when that node is lost.");
        spec.setDescription("The desired behavior of the group. Only one of nodes and owners is required.");
        nodes(spec.getProperties().get("nodes"));
        spec.getProperties().get("run").setDefault(JsonNodeFactory.instance.textNode("Always"));
        quorum(spec.getProperties().get("quorum"));
        policies(spec);
        owners(spec);
        Field.duration(spec.getProperties().get("failover").getProperties().get("gracePeriod"), "12s", "1h",
                "spec.failover.gracePeriod", ", because a kubelet renews its Lease every 10s");
        Field.duration(spec.getProperties().get("failover").getProperties().get("notReadyFor"), "10s", "24h",
                "spec.failover.notReadyFor");
        var fencing = spec.getProperties().get("fencing");
        Field.defaults(fencing, "stopTimeout", "30s");
        Field.duration(fencing.getProperties().get("stopTimeout"), "0s", "1h",
                "spec.fencing.stopTimeout");
        var evidence = fencing.getProperties().get("evidence");
        evidence.setXKubernetesListType("atomic");
        evidence.setMaxItems(8L);
        evidence.setXKubernetesValidations(List.of(Field.rule("!('Unfenced' in self) || self.size() == 1",
                "spec.fencing.evidence: Unfenced must be the only entry; remove it or the other entries")));
        resources(spec.getProperties().get("resources"));
        constraints(root, spec.getProperties().get("constraints"));
        Field.duration(spec.getProperties().get("objectives").getProperties().get("recovery"), "1s", "24h",
                "spec.objectives.recovery");
        Field.number(spec.getProperties().get("priority"), 0, -1000, 1000);
        status(root.getProperties().get("status"));
    }

    private static void resources(JSONSchemaProps resources) {
        resources.setXKubernetesListType("atomic");
        resources.setMaxItems((long) MOST_RESOURCES);
        // Kubernetes before 1.33 tells no rule the places of a list.
        var places = IntStream.range(0, MOST_RESOURCES).boxed().toList();
        resources.setXKubernetesValidations(List.of(
                Field.rule("self.all(r, self.exists_one(s, s.name == r.name))",
                        "spec.resources: names must be unique; rename the duplicate"),
                Field.rule(places + ".all(i, i >= size(self) || !has(self[i].after) || self[i].after.all(a, " + places
                        + ".exists(j, j < i && self[j].name == a)))",
                        "spec.resources: after may name only earlier entries; reorder the entries or correct the name"),
                Field.rule("self.exists(r, !has(r.ref))",
                        "spec.resources: at least one entry must be a workload (an entry without ref)")));
        var resource = resources.getItems().getSchema();
        resource.setXKubernetesValidations(List.of(
                Field.rule("!has(self.ref) || !has(self.startTimeout)",
                        "spec.resources[].startTimeout: is allowed only for workloads; remove either startTimeout or ref"),
                Field.rule("has(self.ref) || !has(self.readiness)",
                        "spec.resources[].readiness: is allowed only together"
                                + " with ref; a workload is ready when its pod is ready")));
        var fields = resource.getProperties();
        Field.label(fields.get("name"), "a unique name, such as db");
        var after = fields.get("after");
        after.setXKubernetesListType("atomic");
        after.setMaxItems(MOST_RESOURCES - 1L);
        Field.label(after.getItems().getSchema(), "the name of an earlier entry, such as db");
        Field.duration(fields.get("startTimeout"), "1s", "24h", "spec.resources[].startTimeout");
        var ref = fields.get("ref").getProperties();
        Field.apiVersion(ref.get("apiVersion"));
        Field.form(ref.get("kind"), 63, "^[A-Z][A-Za-z0-9]*$", "must be a kind, such as Service");
        // It becomes part of a path: whoever writes a group must not have the operator read elsewhere.
        Field.form(ref.get("name"), 253, "^[^./%?#{}\\s][^/%?#{}\\s]*$",
                "must be the name of the object, such as orders-db");
        Field.length(fields.get("readiness").getProperties().get("expression"), 1, EXPRESSION);
    }

    private static void constraints(JSONSchemaProps root, JSONSchemaProps constraints) {
        var kinds = constraints.getProperties();
        kinds.forEach((kind, list) -> {
            list.setXKubernetesListType("atomic");
            list.setMaxItems(16L);
            list.setXKubernetesValidations(List.of(Field.rule("self.all(c, self.exists_one(d, d.group == c.group))",
                    "spec.constraints." + kind + ": each group may be named only once; remove the duplicate")));
            var fields = list.getItems().getSchema().getProperties();
            Field.groupName(fields.get("group"));
            if (fields.containsKey("strength")) {
                fields.get("strength").setDefault(JsonNodeFactory.instance.textNode("Required"));
            }
        });
        constraints.setXKubernetesValidations(List.of(Field.rule("!has(self.sameNode) || !has(self.differentNode) || "
                + "self.sameNode.all(s, self.differentNode.all(d, d.group != s.group))",
                "spec.constraints: a group must not be in both sameNode and differentNode; remove it from one of them")));
        var rules = new ArrayList<>(root.getXKubernetesValidations());
        kinds.keySet().forEach(kind -> rules.add(Field.rule("!has(self.spec.constraints) || !has(self.spec.constraints."
                + kind + ") || self.spec.constraints." + kind + ".all(c, c.group != self.metadata.name)",
                "spec.constraints." + kind + ": must not name the group itself")));
        root.setXKubernetesValidations(rules);
    }

    private static void quorum(JSONSchemaProps quorum) {
        Field.defaults(quorum, "rule", "Majority", "witness", "None", "onLoss", "Suspend");
        var minimum = quorum.getProperties().get("minimumOnline");
        minimum.setMinimum(1.0);
        minimum.setMaximum(32.0);
        Field.length(quorum.getProperties().get("expression"), 1, EXPRESSION);
        var voters = quorum.getProperties().get("voters");
        voters.setMaxItems(30L);
        voters.setXKubernetesListType("atomic");
        voters.setXKubernetesValidations(List.of(Field.rule("self.all(n, self.exists_one(m, m == n))",
                "spec.quorum.voters: each node may be listed only once; remove the duplicate")));
        Field.nodeName(voters.getItems().getSchema());
        quorum.setXKubernetesValidations(List.of(
                Field.rule("!has(self.voters) || size(self.voters) == 0 || (!has(self.rule) || self.rule == 'Majority')"
                        + " && (!has(self.witness) || self.witness == 'None')",
                        "spec.quorum.voters: requires the rule Majority and the witness None; remove the voters or these settings"),
                Field.rule("(has(self.rule) && self.rule == 'SufficientResources') == has(self.expression)",
                        "spec.quorum.expression: is required with rule SufficientResources, and not allowed with any other rule"),
                Field.rule("(has(self.rule) && self.rule == 'MinimumOnline') == has(self.minimumOnline)",
                        "spec.quorum.minimumOnline: is required with rule MinimumOnline, and not allowed with any other rule"),
                Field.rule("!has(self.witness) || self.witness == 'None' || !has(self.rule) || self.rule == 'Majority'",
                        "spec.quorum.witness: must be None unless the rule is Majority")));
    }

    private static void policies(JSONSchemaProps spec) {
        spec.setXKubernetesValidations(List.of(Field.rule(
                "!has(self.nodes) || !has(self.quorum) || !has(self.quorum.minimumOnline) || self.quorum.minimumOnline <= size(self.nodes)",
                "spec.quorum.minimumOnline: must not exceed the number of spec.nodes"),
                Field.rule(
                        "!has(self.nodes) || !has(self.quorum) || !has(self.quorum.voters) || self.quorum.voters.all(v, !(v in self.nodes))",
                        "spec.quorum.voters: must not contain a node of spec.nodes; remove it from one of the lists"),
                Field.rule(
                        "!has(self.nodes) || !has(self.quorum) || !has(self.quorum.voters) || size(self.nodes) + size(self.quorum.voters) <= 32",
                        "spec.quorum.voters: together with spec.nodes, at most 32 nodes are allowed; remove some")));
        var startup = spec.getProperties().get("startup");
        Field.defaults(startup, "policy", "FirstAvailable", "settlingTime", "2m");
        Field.duration(startup.getProperties().get("settlingTime"), "0s", "1h",
                "spec.startup.settlingTime");
        var failover = spec.getProperties().get("failover");
        Field.defaults(failover, "policy", "NextInOrder", "gracePeriod", "20s");
        var failures = failover.getProperties().get("applicationFailures").getProperties();
        failures.get("limit").setMinimum(1.0);
        failures.get("limit").setMaximum(100.0);
        standard(failures.get("window"), "10m", "1m", "24h", "spec.failover.applicationFailures.window");
        standard(failures.get("avoidFor"), "30m", "1m", "168h", "spec.failover.applicationFailures.avoidFor");
        unhealthyConditions(failover.getProperties().get("unhealthyConditions"));
        var failback = spec.getProperties().get("failback");
        Field.defaults(failback, "policy", "Never", "soakTime", "0s");
        Field.duration(failback.getProperties().get("soakTime"), "0s", "168h",
                "spec.failback.soakTime");
        var automatic = "(has(self.policy) && self.policy == 'Automatic') || ";
        failback.setXKubernetesValidations(List.of(Field.rule(automatic + "!has(self.window)",
                "spec.failback.window: requires policy Automatic; set that policy or remove the window"),
                Field.rule(
                        automatic + "!has(self.soakTime) || !self.soakTime.matches('[1-9]')",
                        "spec.failback.soakTime: requires policy Automatic; set that policy or remove soakTime")));
        var window = failback.getProperties().get("window").getProperties();
        Field.form(window.get("schedule"), 100, "^\\s*(@[a-z]{5,}|\\S+(\\s+\\S+){4})\\s*$",
                "spec.failback.window.schedule: must have five fields as in a CronJob, such as 0 2 * * 6, or be a macro such as @daily");
        Field.length(window.get("timeZone"), 1, 64);
        window.get("timeZone").setDefault(JsonNodeFactory.instance.textNode("UTC"));
        Field.duration(window.get("duration"), "1m", "168h", "spec.failback.window.duration");
    }

    private static void unhealthyConditions(JSONSchemaProps conditions) {
        conditions.setXKubernetesListType("atomic");
        conditions.setMaxItems(16L);
        var fields = conditions.getItems().getSchema().getProperties();
        Field.form(fields.get("type"), 316, "^([a-z0-9][-.a-z0-9]*/)?[A-Za-z0-9][-._A-Za-z0-9]*$",
                "must be the type of a condition as kubectl describe node shows it, such as KernelDeadlock");
        conditions.getItems().getSchema().setXKubernetesValidations(List.of(Field.rule("self.type != 'Ready'",
                "spec.failover.unhealthyConditions: must not list Ready, which spec.failover.gracePeriod covers; remove the entry")));
        fields.get("status").setEnum(
                Stream.of("True", "False", "Unknown").<JsonNode>map(JsonNodeFactory.instance::textNode).toList());
        fields.get("status").setDefault(JsonNodeFactory.instance.textNode("True"));
        standard(fields.get("duration"), "30s", "0s", "24h", "spec.failover.unhealthyConditions[].duration");
    }

    private static void status(JSONSchemaProps status) {
        status.setDescription(
                "The observed state of the group. The operator derives it from the group's record, which is the source of truth.");
        status.getProperties().get("conditions")
                .setDescription(
                        "Ready: the summary. Quorate: enough owners are online. Active: the instance is ready. Exclusive: no other instance can be running. Suspended: the group is stopped for lack of quorum. Stalled: the group needs manual intervention. ReadyToFailOver: the group would survive the loss of any one owner. OwnersSelected, with spec.owners: no owner is missing or waits to be replaced. DrainProtected, with blockDrain: the API server reaches the drain webhook.");
        Field.keyed(status.getProperties().get("owners"), "node");
        Field.keyed(status.getProperties().get("resources"), "name");
        Field.conditions(status);
        Field.unseen(status, "Ready");
    }

    private static void standard(JSONSchemaProps field, String standard, String least, String most, String name) {
        field.setDefault(JsonNodeFactory.instance.textNode(standard));
        Field.duration(field, least, most, name);
    }

    private static void nodes(JSONSchemaProps nodes) {
        nodes.setMinItems(2L);
        nodes.setMaxItems(32L);
        nodes.setXKubernetesListType("atomic");
        nodes.setXKubernetesValidations(List.of(Field.rule("self.all(n, self.exists_one(m, m == n))",
                "spec.nodes: each node may be listed only once; remove the duplicate")));
        var item = nodes.getItems().getSchema();
        Field.nodeName(item);
        item.setDescription("The name of a node, as kubectl get nodes shows it.");
    }

    private static void owners(JSONSchemaProps spec) {
        var fields = spec.getProperties().get("owners").getProperties();
        Field.nodeSelector(fields.get("selector").getProperties(), "spec.owners.selector");
        // The API server drops unknown fields, so a misspelled selector would otherwise match every node.
        fields.get("selector").setXKubernetesValidations(List.of(Field.rule(
                "has(self.matchLabels) && size(self.matchLabels) > 0 || has(self.matchExpressions) && size(self.matchExpressions) > 0",
                "spec.owners.selector: needs matchLabels or matchExpressions; to select all nodes, use matchLabels: {kubernetes.io/os: linux}")));
        Field.number(fields.get("count"), 3, 3, 9);
        Field.form(fields.get("spreadBy"), 317, "^([a-z0-9][-.a-z0-9]*/)?[A-Za-z0-9][-._A-Za-z0-9]*$",
                "must be the key of a node label, such as topology.kubernetes.io/zone");
        fields.get("spreadBy").setDefault(JsonNodeFactory.instance.textNode("topology.kubernetes.io/zone"));
        standard(fields.get("replaceAfter"), "5m", "1m", "24h", "spec.owners.replaceAfter");

        var rules = new ArrayList<>(spec.getXKubernetesValidations());
        rules.add(Field.rule("has(self.nodes) != has(self.owners)",
                "spec.nodes: set either this list of node names or spec.owners, but not both"));
        rules.add(Field.rule("!has(self.owners) || self.?quorum.?minimumOnline.orValue(0) <= self.owners.count",
                "spec.quorum.minimumOnline: must not exceed spec.owners.count"));
        rules.add(needsNodes("has(self.quorum) && has(self.quorum.voters) && size(self.quorum.voters) > 0",
                "spec.quorum.voters: this field"));
        rules.add(needsNodes("self.?quorum.?rule.orValue('') == 'SufficientResources'",
                "spec.quorum.rule: SufficientResources"));
        rules.add(needsNodes("self.?startup.?policy.orValue('') == 'HomeNode'", "spec.startup.policy: HomeNode"));
        rules.add(needsNodes("self.?failover.?policy.orValue('') == 'Never'", "spec.failover.policy: Never"));
        rules.add(needsNodes("self.?failback.?policy.orValue('') == 'Automatic'", "spec.failback.policy: Automatic"));
        rules.add(needsNodes(
                "has(self.constraints) && has(self.constraints.sameNode) && self.constraints.sameNode.exists(c, c.strength == 'Required')",
                "spec.constraints.sameNode: the strength Required"));
        spec.setXKubernetesValidations(rules);
    }

    private static ValidationRule needsNodes(String isSet, String setting) {
        return Field.rule("!has(self.owners) || !(" + isSet + ")",
                setting + " needs owners that do not change; remove it, or use spec.nodes instead of spec.owners");
    }
}
