package io.quorate.port.objects;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TreeTraversingParser;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this version cannot read of an object of ours, as one made for a later version, concerns that object alone: it
 * comes without {@code spec}. Otherwise no list that holds it could be read, and no watch that tells of it would go on.
 */
public final class Unreadable extends DelegatingDeserializer {

    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(Unreadable.class);
    /** Of the object in memory, never written. */
    private static final String WHY = "quorate.io/unreadable";

    private Unreadable(JsonDeserializer<?> reader) {
        super(reader);
    }

    /** For the client's mapper. */
    public static Module module() {
        return new SimpleModule("unreadable").setDeserializerModifier(new BeanDeserializerModifier() {
            private static final long serialVersionUID = 1L;

            @Override
            public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription type,
                    JsonDeserializer<?> reader) {
                return CustomResource.class.isAssignableFrom(type.getBeanClass()) ? new Unreadable(reader) : reader;
            }
        });
    }

    /** Field, value and problem of an object that came without {@code spec}. */
    public static Optional<String> why(HasMetadata object) {
        return Optional.ofNullable(object.getMetadata().getAnnotations()).map(a -> a.get(WHY));
    }

    public static <T extends CustomResource<?, ?>> List<T> without(List<T> objects) {
        return objects.stream().filter(o -> o.getSpec() != null).toList();
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> reader) { return new Unreadable(reader); }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        var text = context.bufferAsCopyOfValue(parser);
        try (var first = text.asParserOnFirstToken()) {
            return _delegatee.deserialize(first, context);
        } catch (JsonMappingException e) {
            return left(text, problem(e), context);
        }
    }

    private Object left(TokenBuffer text, String why, DeserializationContext context) throws IOException {
        try (var parser = text.asParserOnFirstToken()) {
            var object = (ObjectNode) context.readTree(parser);
            var namespace = object.at("/metadata/namespace").asText();
            LOG.warn("Ignoring {} {}, which cannot be decoded: {}", object.path("kind").asText(),
                    (namespace.isEmpty() ? "" : namespace + "/") + object.at("/metadata/name").asText(), why);
            object.remove("spec");
            object.withObjectProperty("metadata").withObjectProperty("annotations").put(WHY, why);
            try {
                return read(object, parser, context);
            } catch (JsonMappingException e) {
                object.remove("status");
                return read(object, parser, context);
            }
        }
    }

    private Object read(ObjectNode object, JsonParser parser, DeserializationContext context) throws IOException {
        try (var again = new TreeTraversingParser(object, parser.getCodec())) {
            again.nextToken();
            return _delegatee.deserialize(again, context);
        }
    }

    private static String problem(JsonMappingException e) {
        var field = e.getPath().stream()
                .map(p -> p.getFieldName() == null ? Integer.toString(p.getIndex()) : p.getFieldName())
                .collect(Collectors.joining("."));
        var value = e instanceof InvalidFormatException odd ? " (" + odd.getValue() + ")" : "";
        return field + value + " is not known to this version of Quorate";
    }
}
