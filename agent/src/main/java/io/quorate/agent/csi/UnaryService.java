package io.quorate.agent.csi;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.io.InputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a gRPC service from unary calls with protobuf messages. It takes the place of generated gRPC stubs, which would need a second
 * native code generator and a second protobuf runtime.
 */
public final class UnaryService {

    private static final Logger LOG = LoggerFactory.getLogger(UnaryService.class);

    private final String name;
    private final ServerServiceDefinition.Builder definition;

    /** Handles one call. A {@link StatusRuntimeException} is returned to the caller as the call's status. */
    interface Handler<Q, R> {
        R handle(Q request) throws IOException, InterruptedException;
    }

    /** @param name the service's name with its protobuf package, such as {@code csi.v1.Node} */
    UnaryService(String name) {
        this.name = name;
        definition = ServerServiceDefinition.builder(name);
    }

    <Q extends MessageLite, R extends MessageLite> UnaryService add(String method, Parser<Q> requests,
            Parser<R> responses,
            Handler<Q, R> handler) {
        definition.addMethod(descriptor(name + "/" + method, requests, responses),
                ServerCalls.asyncUnaryCall((request, caller) -> {
                    try {
                        caller.onNext(handler.handle(request));
                        caller.onCompleted();
                    } catch (StatusRuntimeException e) {
                        caller.onError(e);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        caller.onError(Status.UNAVAILABLE.withDescription("The Quorate agent is shutting down")
                                .withCause(e).asException());
                    } catch (IOException e) {
                        LOG.error("The CSI call {} failed; the kubelet will retry it: {}", method, e.toString());
                        caller.onError(Status.INTERNAL.withDescription(e.toString()).withCause(e).asException());
                    }
                }));
        return this;
    }

    ServerServiceDefinition build() { return definition.build(); }

    /**
     * Describes a unary call, for a server or a client.
     *
     * @param fullName such as {@code csi.v1.Node/NodePublishVolume}
     */
    public static <Q extends MessageLite, R extends MessageLite> MethodDescriptor<Q, R> descriptor(String fullName,
            Parser<Q> requests, Parser<R> responses) {
        return MethodDescriptor.newBuilder(new ProtobufMarshaller<>(requests), new ProtobufMarshaller<>(responses))
                .setType(MethodDescriptor.MethodType.UNARY).setFullMethodName(fullName).build();
    }

    private record ProtobufMarshaller<M extends MessageLite>(Parser<M> parser) implements Marshaller<M> {

        @Override
        public InputStream stream(M message) { return message.toByteString().newInput(); }

        @Override
        public M parse(InputStream stream) {
            try {
                return parser.parseFrom(stream);
            } catch (InvalidProtocolBufferException e) {
                throw Status.INVALID_ARGUMENT.withDescription("Cannot parse the protobuf message: " + e.getMessage())
                        .withCause(e).asRuntimeException();
            }
        }
    }
}
