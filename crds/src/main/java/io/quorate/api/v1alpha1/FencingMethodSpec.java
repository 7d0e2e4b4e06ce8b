package io.quorate.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.LabelSelector;

/** For which nodes, in which order, how often and for how long. */
public record FencingMethodSpec(
        @JsonPropertyDescription("Methods are tried in ascending order. Methods with the same order are tried by name.") Integer order,
        @JsonPropertyDescription("Selects the nodes that this method can fence. If unset, it applies to all nodes.") LabelSelector nodeSelector,
        @JsonPropertyDescription("How many times this method is tried before the next method.") Integer attempts,
        @JsonPropertyDescription("How long one attempt may take: 5s to 1h, for example 2m. Defaults to 7m for the type RemediationTemplate, and to 2m otherwise.") String timeout,
        @Required @JsonPropertyDescription("Job: Quorate runs a Job in the operator's namespace. RemediationTemplate: Quorate creates a remediation object for another operator, such as those of medik8s. Person: Quorate waits for an administrator to run kubectl quorate confirm-stopped.") FencingMethodType type,
        @JsonPropertyDescription("The Job that fences the node. Required with the type Job.") FencingJobSpec job,
        @JsonPropertyDescription("The template of the remediation object that fences the node. Required with the type RemediationTemplate.") RemediationTemplateSpec remediationTemplate,
        @JsonPropertyDescription("AfterFence: after this method has fenced a node, Quorate sets the taint node.kubernetes.io/out-of-service=quorate:NoExecute, so that the node's volumes detach immediately instead of after six minutes. Quorate removes the taint when the node has rebooted and none of its deleted pods and attached volumes remain. Requires the chart value fencing.outOfService. Never: Quorate does not set the taint.") OutOfServicePolicy outOfService) {}
