package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.quorate.json.Field;
import io.quorate.json.Json;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;

/**
 * The operator's response to a {@link SyncRequest}. The JSON keys must not change.
 *
 * @param version identifies this set of assignments. The agent sends it back, and the next long poll waits for a
 *     different one
 * @param address the address of the responding replica, as in {@code 10.1.2.3:8443}. The agent needs it because the
 *     Service may route its next request to a standby
 * @param groups all assignments of the agent's node
 * @param unassignedGroups the UIDs of groups that have moved to a higher epoch without this node. The agent deletes its
 *     state for them
 * @param deletedGroups the UIDs of groups that no longer exist. The agent deletes its state for them, too
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record SyncResponse(String version, String address, List<AssignmentJson> groups,
        @JsonProperty("over") List<String> unassignedGroups,
        @JsonProperty("gone") List<String> deletedGroups) {

    public static SyncResponse of(InetSocketAddress replica, String version, Collection<Assignment> assignments,
            List<String> unassignedGroups,
            List<String> deletedGroups) {
        return new SyncResponse(version, hostAndPort(replica), assignments.stream().map(AssignmentJson::of).toList(),
                unassignedGroups, deletedGroups);
    }

    private static String hostAndPort(InetSocketAddress replica) {
        var host = replica.getAddress().getHostAddress();
        return (replica.getAddress() instanceof Inet6Address ? "[" + host + "]" : host) + ":" + replica.getPort();
    }

    /** @throws IllegalArgumentException if the text is malformed or a required field is missing */
    public static SyncResponse read(String text) {
        var response = Json.readObject(text, SyncResponse.class);
        Field.present("version", response.version());
        Field.present("groups", response.groups());
        Field.present("over", response.unassignedGroups());
        Field.present("gone", response.deletedGroups());
        return response;
    }

    /** @throws IllegalArgumentException if an assignment is incomplete or has an unsupported schema */
    public List<Assignment> assignments() {
        return groups.stream().map(AssignmentJson::toAssignment).toList();
    }
}
