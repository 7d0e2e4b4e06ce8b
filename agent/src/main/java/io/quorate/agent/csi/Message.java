package io.quorate.agent.csi;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.stream.Collectors;

/** A message of a kubelet's, by the numbers of its fields: it sends few, and needs fewer. */
public record Message(UnknownFieldSet fields) {

    public static final Message EMPTY = new Message(UnknownFieldSet.getDefaultInstance());

    static final Marshaller<Message> FORMAT = new Marshaller<>() {
        @Override
        public InputStream stream(Message message) { return message.fields.toByteString().newInput(); }

        @Override
        public Message parse(InputStream stream) {
            try {
                return new Message(UnknownFieldSet.parseFrom(stream));
            } catch (IOException e) {
                throw Status.INVALID_ARGUMENT.withDescription(e.getMessage()).withCause(e).asRuntimeException();
            }
        }
    };

    public Message with(int number, String text) {
        return new Message(fields.toBuilder()
                .mergeField(number, Field.newBuilder().addLengthDelimited(ByteString.copyFromUtf8(text)).build())
                .build());
    }

    /** "" if it is not there. */
    String text(int number) {
        var values = fields.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? "" : values.getLast().toStringUtf8();
    }

    boolean yes(int number) {
        return fields.getField(number).getVarintList().stream().anyMatch(v -> v != 0);
    }

    /** Its entries are messages with a key and a value. */
    Map<String, String> map(int number) {
        return fields.getField(number).getLengthDelimitedList().stream().map(Message::entry)
                .collect(Collectors.toMap(e -> e.text(1), e -> e.text(2), (_, last) -> last));
    }

    private static Message entry(ByteString bytes) {
        try {
            return new Message(UnknownFieldSet.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw Status.INVALID_ARGUMENT.withDescription(e.getMessage()).withCause(e).asRuntimeException();
        }
    }
}
