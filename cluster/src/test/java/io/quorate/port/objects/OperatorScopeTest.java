package io.quorate.port.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.quorate.api.v1alpha1.FencingMethod;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OperatorScopeTest {

    @Test
    void an_object_labelled_for_another_operator_is_not_managed() {
        var method = new FencingMethod();
        method.setMetadata(new ObjectMeta());
        assertThat(OperatorScope.isManagedBy("quorate-system", method)).isTrue();

        method.getMetadata().setLabels(Map.of("quorate.io/operator", "quorate-system"));
        assertThat(OperatorScope.isManagedBy("quorate-system", method)).isTrue();
        assertThat(OperatorScope.isManagedBy("elsewhere", method)).isFalse();
    }
}
