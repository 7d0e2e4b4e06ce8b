package io.quorate.port.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.DefaultKubernetesResourceList;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.FencingMethodType;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.RunPolicy;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreadableTest {

    private final KubernetesSerialization mapper = new KubernetesSerialization(
            new ObjectMapper().registerModule(Unreadable.module()), true);

    @Test
    void a_group_for_a_later_version_spoils_no_list() {
        var groups = mapper.unmarshal("""
                {"items": [
                  {"metadata": {"name": "a"}, "spec": {"nodes": ["n1"], "run": "Sometimes"}, "status": {"epoch": 7}},
                  {"metadata": {"name": "b"}, "spec": {"nodes": ["n1"], "run": "Paused"}}]}""",
                new TypeReference<DefaultKubernetesResourceList<ResourceGroup>>() {
                }).getItems();

        assertThat(groups.getFirst().getSpec()).isNull();
        assertThat(groups.getFirst().getStatus().epoch()).as("what can be read stays").isEqualTo(7);
        assertThat(Unreadable.why(groups.getFirst())).hasValueSatisfying(
                why -> assertThat(why).contains("spec.run", "Sometimes", "not known to this version"));
        assertThat(groups.getLast().getSpec().run()).isEqualTo(RunPolicy.Paused);
        assertThat(Unreadable.why(groups.getLast())).isEmpty();
        assertThat(Unreadable.without(groups)).isEqualTo(List.of(groups.getLast()));
    }

    /** It was rolled back, and what its successor had said is still there. */
    @Test
    void what_a_later_version_says_beyond_this_one_is_passed_over() {
        var method = mapper.unmarshal(
                """
                {"metadata": {"name": "ipmi"}, "spec": {"type": "Person"}, "status": {"nodes": 3, "lastTrial": "now"}}""",
                FencingMethod.class);

        assertThat(method.getSpec().type()).isEqualTo(FencingMethodType.Person);
        assertThat(method.getStatus().nodes()).isEqualTo(3);
    }

    @Test
    void a_fence_whose_results_cannot_be_read_is_no_fence_that_has_yet_to_begin() {
        var fence = mapper.unmarshal("""
                {"metadata": {"name": "n1.x"}, "spec": {"node": "n1"}, "status": {"attempts": "many"}}""",
                NodeFence.class);

        assertThat(fence.getSpec()).isNull();
        assertThat(fence.getStatus()).isNull();
        assertThat(Unreadable.why(fence)).hasValueSatisfying(why -> assertThat(why).contains("status.attempts"));
    }
}
