package io.quorate.wire;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * The HMAC key that two members of a group use for each other's vote messages. No third member has it. The component names are JSON
 * keys and must not change.
 *
 * @param exclusive whether the peer is known to have this key. If not, the group's key is used as well
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record PairKey(String key, boolean exclusive) {

    public PairKey {
        if (key == null || key.isEmpty()) {
            throw new IllegalArgumentException("The assignment is rejected because a pair key is empty");
        }
    }
}
