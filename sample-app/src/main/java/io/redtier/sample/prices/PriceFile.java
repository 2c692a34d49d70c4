package io.redtier.sample.prices;

import io.redtier.sample.problem.InputChecks;
import io.redtier.sample.problem.Problem;
import io.redtier.sample.problem.ProblemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * Reads prices from a CSV file as people save them: with whichever separator, encoding and decimal sign, with a title above
 * the header, with further columns and empty rows. What it does not surely understand it refuses. Pure functions.
 */
final class PriceFile {
    private static final char[] SEPARATORS = {';', ',', '\t', '|'};
    private static final Set<String> ID = Set.of("id", "product", "productid");
    private static final Set<String> PRICE = Set.of("price", "priceeur", "priceineur");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");
    private static final long HIGHEST_CENTS = 100_000_000;
    private static final int MOST_ERRORS = 20;

    private final CSVParser rows;
    private final int columns;
    private final int id;
    private final int price;
    private final InputChecks checks = new InputChecks();
    private final Map<Long, Price> prices = new LinkedHashMap<>();

    private PriceFile(CSVParser rows, List<String> header) {
        this.rows = rows;
        this.columns = header.size();
        this.id = only(header, ID, "id");
        this.price = only(header, PRICE, "price");
    }

    /**
     * What a file says that a product costs.
     *
     * @param line  where it says so, from 1 on
     * @param id    of the product
     * @param cents 0 to 100 000 000
     */
    record Price(long line, long id, long cents) {}

    /** Excel's "CSV UTF-8" begins with a byte order mark. */
    private static String text(byte[] file) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(file))
                    .toString()
                    .replaceFirst("^\uFEFF", "");
        } catch (CharacterCodingException e) {
            throw new ProblemException(Problem.of(
                    "invalid-price-file",
                    "Invalid price file",
                    400,
                    "the file is not UTF-8 text; save it as \"CSV UTF-8\""));
        }
    }

    /**
     * The prices, each of another product.
     *
     * @throws io.redtier.sample.problem.ProblemException 400 that names the first {@value #MOST_ERRORS} wrong lines
     */
    static Collection<Price> read(byte[] file) {
        String text = text(file);
        for (char separator : SEPARATORS) {
            CSVFormat format = CSVFormat.DEFAULT
                    .builder()
                    .setDelimiter(separator)
                    .setIgnoreSurroundingSpaces(true)
                    .get();
            try (CSVParser rows = CSVParser.parse(text, format)) {
                List<String> header = header(rows.iterator());
                if (header != null) {
                    return new PriceFile(rows, header).read();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        new InputChecks()
                .check(false, "header", null, "write a row with the columns id and price above the prices")
                .orThrow();
        throw new AssertionError();
    }

    /** The first row with both columns; what is above is a title. Null if there is none, as with the wrong separator. */
    private static List<String> header(Iterator<CSVRecord> rows) {
        try {
            while (rows.hasNext()) {
                List<String> names = rows.next().stream().map(PriceFile::nameOf).toList();
                if (names.stream().anyMatch(ID::contains) && names.stream().anyMatch(PRICE::contains)) {
                    return names;
                }
            }
        } catch (UncheckedIOException e) {
            // With this separator the quotes are in the wrong places.
        }
        return null;
    }

    /** "Price (EUR)" and "product_id" are as good as "price" and "productId". */
    private static String nameOf(String cell) {
        return cell.replaceAll("[^\\p{L}]", "").toLowerCase(Locale.ROOT);
    }

    private int only(List<String> header, Set<String> names, String field) {
        List<Integer> found = IntStream.range(0, header.size())
                .filter(i -> names.contains(header.get(i)))
                .boxed()
                .toList();
        checks.check(found.size() == 1, "line " + line() + ", header", field, "leave only one column with such a name");
        checks.orThrow();
        return found.get(0);
    }

    private Collection<Price> read() {
        int errors = 0;
        try {
            for (CSVRecord row : rows) {
                if (!row.stream().allMatch(String::isBlank) && !take(row) && ++errors == MOST_ERRORS) {
                    break;
                }
            }
        } catch (UncheckedIOException e) {
            checks.check(
                    false,
                    "line " + line(),
                    "\"",
                    "close each quote that is opened, and write one within a text twice");
        }
        checks.check(errors > 0 || !prices.isEmpty(), "price", null, "write at least one product below the header");
        checks.orThrow();
        return prices.values();
    }

    /** False if the row is wrong. */
    private boolean take(CSVRecord row) {
        String line = "line " + line();
        if (row.stream().skip(columns).anyMatch(cell -> !cell.isBlank())) {
            checks.check(
                    false,
                    line,
                    String.join(" | ", row),
                    "write as many values as the header has; one with the separator in it, such as 4,50, needs quotes");
            return false;
        }
        String product = cell(row, id);
        OptionalLong cents = Amount.centsOf(cell(row, price));
        boolean known = NUMBER.matcher(product).matches();
        boolean priced = cents.isPresent() && cents.getAsLong() <= HIGHEST_CENTS;
        checks.check(known, line + ", id", valueOf(product), "write the number of a product")
                .check(
                        priced,
                        line + ", price",
                        valueOf(cell(row, price)),
                        "write 0 to 1000000 euros such as 4.50 or 4,50, and more than a thousand as 1234 or 1234.00");
        if (!known || !priced) {
            return false;
        }
        Price read = new Price(line(), Long.parseLong(product), cents.getAsLong());
        Price earlier = prices.putIfAbsent(read.id(), read);
        if (earlier == null || earlier.cents() == read.cents()) {
            return true;
        }
        checks.check(false, line + ", id", product, "line " + earlier.line() + " has another price; keep one of them");
        return false;
    }

    private static String cell(CSVRecord row, int column) {
        return column < row.size() ? row.get(column).strip() : "";
    }

    private static String valueOf(String cell) {
        return cell.isEmpty() ? null : cell;
    }

    /** Where the row ends that was read last. */
    private long line() {
        return rows.getCurrentLineNumber();
    }
}
