package io.redtier.sample.product;

import io.redtier.runtime.Lookup;
import io.redtier.sample.problem.InputChecks;
import io.redtier.sample.problem.Problem;
import io.redtier.sample.problem.ProblemException;
import io.redtier.sample.session.PublicResponse;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The products of the shop: read through the cache, changed under optimistic locking. */
@Path("/api/v1/products")
@Produces(MediaType.APPLICATION_JSON)
public class ProductResource {
    private static final String CACHE_HEADER = "X-Cache";
    private static final int LARGEST_PAGE = 100;
    private static final int LONGEST_SEARCH = 100;
    private static final Pattern STRONG_TAG = Pattern.compile("\"(\\d{1,18})\"");

    private final ProductCatalog catalog;
    private final ProductSearch search;

    ProductResource(ProductCatalog catalog, ProductSearch search) {
        this.catalog = catalog;
        this.search = search;
    }

    /**
     * A product as the API shows it.
     *
     * @param id         1 or above
     * @param name       1 to 200 characters
     * @param priceCents 0 to 100 000 000
     * @param version    grows by one with every update
     * @param tags       in no order
     * @param cached     whether it came from the cache
     */
    record ProductView(long id, String name, long priceCents, long version, List<String> tags, boolean cached) {
        static ProductView of(Product product, boolean cached) {
            return new ProductView(
                    product.id(), product.name(), product.priceCents(), product.version(), product.tags(), cached);
        }
    }

    /**
     * What a client wants a product to be.
     *
     * @param name       1 to 200 printable characters
     * @param priceCents 0 to 100 000 000
     * @param version    the version that the client read; null: replace whatever is there
     */
    record ProductUpdate(String name, Long priceCents, Long version) {
        private static final int LONGEST_NAME = 200;
        private static final long HIGHEST_PRICE = 100_000_000;

        void checkInto(InputChecks checks) {
            checks.check(
                            name != null && !name.isBlank() && name.length() <= LONGEST_NAME && isPrintable(name),
                            "name",
                            name,
                            "write 1 to " + LONGEST_NAME + " printable characters")
                    .check(
                            priceCents != null && priceCents >= 0 && priceCents <= HIGHEST_PRICE,
                            "priceCents",
                            priceCents,
                            "write a whole number of cents from 0 to " + HIGHEST_PRICE)
                    .check(
                            version == null || version >= 1,
                            "version",
                            version,
                            "write the version that you read, 1 or above, or leave it out");
        }

        /** PostgreSQL keeps no text with a NUL, nor half a surrogate pair. */
        private static boolean isPrintable(String text) {
            return text.codePoints()
                    .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
        }
    }

    /**
     * The tags that a product shall have.
     *
     * @param tags up to 10, each 1 to 30 letters, digits and {@code -}, of any language
     */
    record TagUpdate(List<String> tags) {
        static final String TAG_REMEDY = "write 1 to 30 letters, digits and -";
        private static final int MOST_TAGS = 10;
        private static final Pattern TAG = Pattern.compile("[\\p{L}\\p{M}\\p{N}-]{1,30}");

        static boolean isTag(String text) {
            return text != null && TAG.matcher(text).matches();
        }

        void checkInto(InputChecks checks) {
            checks.check(
                    tags != null && tags.size() <= MOST_TAGS && tags.stream().allMatch(TagUpdate::isTag),
                    "tags",
                    tags,
                    "write a list of up to " + MOST_TAGS + " tags, each of 1 to 30 letters, digits and -");
        }
    }

    /**
     * One product; {@code X-Cache} tells where from: hit, stale, miss, or bypass. Without Redis it comes from the database, or is
     * refused with 503 where the policy says {@code onRedisFailure: Fail}.
     */
    @GET
    @Path("{id}")
    @PublicResponse
    public Response get(@PathParam("id") String idText) {
        long id = id(idText);
        AtomicInteger queries = new AtomicInteger();
        Lookup<Product> lookup = catalog.get(id, queries::incrementAndGet);
        String source = headerOf(lookup.source());
        Product product = lookup.asOptional()
                .orElseThrow(() -> new ProblemException(ProductCatalog.notFound(id), Map.of(CACHE_HEADER, source)));
        return Response.ok(ProductView.of(product, lookup.isHit()))
                .header(CACHE_HEADER, source)
                .header("X-Database-Queries", queries.get())
                .header(HttpHeaders.ETAG, tag(product))
                .build();
    }

    private static String headerOf(Lookup.Source source) {
        return switch (source) {
            case HIT, NEGATIVE_HIT, NEAR_HIT -> "hit";
            case STALE -> "stale";
            case LOADED -> "miss";
            case BYPASS -> "bypass";
        };
    }

    /**
     * Products in the order of their ids; {@code after} is the last id of the page before. All of them come from the database,
     * those of a search or tag from the cache; without Redis these, too, come from the database.
     *
     * @param text beginnings of words of the name, in any order
     * @param tag  a tag that the products have
     */
    @GET
    @PublicResponse
    public List<Product> list(
            @QueryParam("search") String text,
            @QueryParam("tag") String tag,
            @QueryParam("limit") @DefaultValue("20") String limitText,
            @QueryParam("after") @DefaultValue("0") String afterText) {
        InputChecks checks = new InputChecks();
        long limit = checks.number("limit", limitText, 1, LARGEST_PAGE);
        long after = checks.number("after", afterText, 0, Long.MAX_VALUE);
        checks.check(
                text == null || text.length() <= LONGEST_SEARCH && ProductQuery.hasWords(text),
                "search",
                text,
                "write words of the name, with at most " + LONGEST_SEARCH + " characters, or leave it out");
        checks.check(tag == null || TagUpdate.isTag(tag), "tag", tag, TagUpdate.TAG_REMEDY);
        checks.orThrow();
        return text == null && tag == null
                ? catalog.list(after, (int) limit)
                : search.find(ProductQuery.of(text, tag, after, (int) limit));
    }

    /**
     * Replaces a product; a client that says which version it read never overwrites another's change. It goes on without Redis, but
     * what Redis has may then be served until its ttl ends.
     */
    @PUT
    @Path("{id}")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response put(
            @PathParam("id") String idText, @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch, ProductUpdate update) {
        long id = id(idText);
        InputChecks checks = new InputChecks();
        if (update == null) {
            checks.check(false, "body", null, "write {\"name\": ..., \"priceCents\": ...}")
                    .orThrow();
        }
        update.checkInto(checks);
        Long tagVersion = versionOf(ifMatch, checks);
        checks.check(
                tagVersion == null || update.version() == null || tagVersion.equals(update.version()),
                "version",
                update.version(),
                "write the version of If-Match, or leave one of the two out");
        checks.orThrow();
        Long expected = tagVersion == null ? update.version() : tagVersion;
        Product product = catalog.update(id, update.name(), update.priceCents(), expected)
                .orElseThrow(() -> new ProblemException(refusal(id, expected, tagVersion != null)));
        return Response.ok(product).header(HttpHeaders.ETAG, tag(product)).build();
    }

    /** Replaces the tags of a product; without Redis as a change of the product. */
    @PUT
    @Path("{id}/tags")
    @Consumes(MediaType.APPLICATION_JSON)
    public Response tag(@PathParam("id") String idText, TagUpdate update) {
        long id = id(idText);
        InputChecks checks = new InputChecks();
        checks.check(update != null, "body", null, "write {\"tags\": [...]}").orThrow();
        update.checkInto(checks);
        checks.orThrow();
        Product product =
                catalog.tag(id, update.tags()).orElseThrow(() -> new ProblemException(ProductCatalog.notFound(id)));
        return Response.ok(product).header(HttpHeaders.ETAG, tag(product)).build();
    }

    private Problem refusal(long id, Long expected, boolean byHeader) {
        return catalog.stored(id)
                .map(current -> Problem.of(
                                "version-conflict",
                                "Changed by someone else",
                                byHeader ? 412 : 409,
                                "product " + id + " is at version " + current.version() + ", not " + expected
                                        + "; read it again, apply your change to what it is now, and send its version")
                        .with("currentVersion", current.version()))
                .orElseGet(() -> ProductCatalog.notFound(id));
    }

    private static long id(String text) {
        InputChecks checks = new InputChecks();
        long id = checks.number("id", text, 1, Long.MAX_VALUE);
        checks.orThrow();
        return id;
    }

    private static Long versionOf(String ifMatch, InputChecks checks) {
        if (ifMatch == null || ifMatch.isBlank() || ifMatch.trim().equals("*")) {
            return null;
        }
        Matcher tag = STRONG_TAG.matcher(ifMatch.trim());
        boolean right = tag.matches();
        checks.check(right, HttpHeaders.IF_MATCH, ifMatch, "write the ETag that you read, for example \"3\"");
        return right ? Long.valueOf(tag.group(1)) : null;
    }

    private static String tag(Product product) {
        return "\"" + product.version() + "\"";
    }
}
