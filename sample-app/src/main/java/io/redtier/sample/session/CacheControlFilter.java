package io.redtier.sample.session;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.lang.reflect.Method;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;

/** Tells a CDN which responses it may cache: successful responses of a {@link PublicResponse} method, and no others. */
class CacheControlFilter {
    /** A CDN does not learn of changes, so its copy expires after 5 s. Browsers must ask each time. */
    private static final String PUBLIC = "public, max-age=0, s-maxage=5";

    @ServerResponseFilter
    void setCacheControl(ContainerResponseContext response, ResourceInfo resource) {
        Method method = resource.getResourceMethod();
        boolean isPublic = response.getStatus() == Response.Status.OK.getStatusCode()
                && method != null
                && method.isAnnotationPresent(PublicResponse.class);
        response.getHeaders().putSingle(HttpHeaders.CACHE_CONTROL, isPublic ? PUBLIC : "no-store");
    }
}
