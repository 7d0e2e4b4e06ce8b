package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quorate.json.Json;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;

/**
 * What an agent is answered.
 *
 * @param version of this answer, for the next question
 * @param address of the replica that answers, as in {@code 10.1.2.3:8443}: a Service may lead the next question to another
 * @param groups what its node is to know of each
 * @param unassignedGroups uids of groups of which it is to keep nothing, as they went on without this node
 * @param deletedGroups the same, as they do not exist any more
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SyncResponse(String version, String address, List<AssignmentJson> groups, @JsonProperty("over") List<String> unassignedGroups,
        @JsonProperty("gone") List<String> deletedGroups) {

    public static SyncResponse of(InetSocketAddress here, String version, Collection<Assignment> duties,
            List<String> over,
            List<String> gone) {
        return new SyncResponse(version, hostAndPort(here), duties.stream().map(AssignmentJson::of).toList(), over, gone);
    }

    private static String hostAndPort(InetSocketAddress here) {
        var host = here.getAddress().getHostAddress();
        return (here.getAddress() instanceof Inet6Address ? "[" + host + "]" : host) + ":" + here.getPort();
    }

    /** @throws IllegalArgumentException if it is none */
    public static SyncResponse read(String text) {
        try {
            return Json.read(text, new TypeReference<SyncResponse>() {
            });
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(Json.words(e), e);
        }
    }

    /** @throws IllegalArgumentException if one is not whole, or of a later version */
    public List<Assignment> assignments() {
        return groups.stream().map(AssignmentJson::toAssignment).toList();
    }
}
