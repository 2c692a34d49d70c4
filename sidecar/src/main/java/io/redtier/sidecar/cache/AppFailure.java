package io.redtier.sidecar.cache;

/** The outcome of a shared request that the app has failed. Its response is not shared, because it could not have been stored. */
final class AppFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;

    AppFailure(int status) {
        super(
                "the app has failed two requests for this resource while this request waited; try again in 1 s",
                null,
                false,
                false);
        this.status = status;
    }

    int status() {
        return status;
    }
}
