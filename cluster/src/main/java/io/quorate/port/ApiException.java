package io.quorate.port;

import java.net.HttpURLConnection;

/** The API server refused a call, or did not answer; without an answer a write may have happened all the same. */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private static final int UNPROCESSABLE = 422;

    private final int code;
    private final boolean explained;

    /**
     * @param code HTTP status; 0 or less, as the client has it, if there was no answer
     * @param explained whether the refusal names what is wrong with single fields
     */
    public ApiException(int code, boolean explained, String message, Throwable cause) {
        super(message, cause);
        this.code = Math.max(0, code);
        this.explained = explained;
    }

    /** HTTP status; 0 if there was no answer. */
    public int code() {
        return code;
    }

    /** Whether somebody was quicker: what the call was made for has changed since, or is gone. */
    public boolean overtaken() {
        return code == HttpURLConnection.HTTP_CONFLICT || code == HttpURLConnection.HTTP_NOT_FOUND;
    }

    /**
     * Whether the same call would be refused again until a person has seen to it: an admission policy, a quota, a right
     * that is missing, an object that has become too large.
     */
    public boolean refused() {
        return code == HttpURLConnection.HTTP_BAD_REQUEST || code == HttpURLConnection.HTTP_FORBIDDEN
                || code == HttpURLConnection.HTTP_ENTITY_TOO_LARGE || code == UNPROCESSABLE;
    }

    /**
     * Whether a {@code test} of a JSON Patch may have failed: that names no field. Some webhooks refuse in the same way, so only who
     * reads the object again knows.
     */
    public boolean untold() {
        return code == UNPROCESSABLE && !explained;
    }
}
