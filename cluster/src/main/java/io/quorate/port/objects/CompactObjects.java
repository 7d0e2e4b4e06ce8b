package io.quorate.port.objects;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.Map;

/**
 * Makes decoded API objects share what they have in common, because the operator caches thousands of them. Equal strings are kept once.
 * The nested parts of an object share one immutable map if they have no unknown fields, as nearly all do.
 */
public final class CompactObjects {

    /** Longer strings, such as records, are rarely equal. */
    private static final int MAX_SHARED_LENGTH = 512;

    private CompactObjects() {}

    /** Returns the module for the client's mapper. */
    public static Module module() {
        return new SimpleModule("compact").addDeserializer(String.class, new SharedStrings())
                .setDeserializerModifier(new BeanDeserializerModifier() {
                    private static final long serialVersionUID = 1L;

                    @Override
                    public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription type,
                            JsonDeserializer<?> reader) {
                        var getter = type.findMethod("getAdditionalProperties", new Class<?>[0]);
                        var setter = type.findMethod("setAdditionalProperties", new Class<?>[]{Map.class});
                        return getter == null || setter == null
                                || HasMetadata.class.isAssignableFrom(type.getBeanClass())
                                        ? reader
                                        : new SharedEmptyMap(reader, getter, setter);
                    }
                });
    }

    private static final class SharedStrings extends StringDeserializer {
        private static final long serialVersionUID = 1L;

        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            var text = super.deserialize(parser, context);
            return text == null || text.length() > MAX_SHARED_LENGTH ? text : text.intern();
        }
    }

    private static final class SharedEmptyMap extends DelegatingDeserializer {
        private static final long serialVersionUID = 1L;

        private final AnnotatedMethod getter;
        private final AnnotatedMethod setter;

        SharedEmptyMap(JsonDeserializer<?> reader, AnnotatedMethod getter, AnnotatedMethod setter) {
            super(reader);
            this.getter = getter;
            this.setter = setter;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> reader) {
            return new SharedEmptyMap(reader, getter, setter);
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            var value = super.deserialize(parser, context);
            if (value != null && Map.of().equals(getter.getValue(value))) {
                setter.setValue(value, Map.of());
            }
            return value;
        }
    }
}
