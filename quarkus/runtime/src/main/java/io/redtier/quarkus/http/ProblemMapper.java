package io.redtier.quarkus.http;

import io.redtier.runtime.problem.ProblemDocument;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.nio.charset.StandardCharsets;

/** Converts an exception of the library to a response. The application needs no JSON extension for it. */
public abstract class ProblemMapper<E extends RuntimeException> implements ExceptionMapper<E> {
    @Override
    public Response toResponse(E failure) {
        ProblemDocument problem = ProblemDocument.of(failure).orElseThrow();
        Response.ResponseBuilder response = Response.status(problem.status()).type(ProblemDocument.MEDIA_TYPE);
        problem.headers().forEach(response::header);
        return response.entity(problem.json().getBytes(StandardCharsets.UTF_8)).build();
    }
}
