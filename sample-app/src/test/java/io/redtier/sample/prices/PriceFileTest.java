package io.redtier.sample.prices;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redtier.sample.prices.PriceFile.Price;
import io.redtier.sample.problem.ProblemException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PriceFileTest {
    private static final Map<Long, Long> PRICES = Map.of(7L, 450L, 8L, 123400L);
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    static Stream<byte[]> files() {
        String excel =
                "Preise für Grüntee;;\r\n;;\r\nID;Name;Price (€)\r\n7;Grüner Tee;4,50\r\n;;\r\n8;Matcha;1.234,00 €\r\n;;\r\n";
        return Stream.concat(
                Stream.of(
                                "id,price\n7,4.50\n8,1234\n",
                                "price,id\r\n\"4,50\",7\r\n\"1,234.00\",8",
                                "\n\nid\tprice\n\n7\t4.5\n8\t1234.00\n\n",
                                "id | price\r007 | EUR 4.50\r8 | 1 234,00\r",
                                "sep=;\nid;price\n7;4,50\n8;1'234.00\n7;4,5\n",
                                "\uFEFFproduct_id;name;price\n7;\"two\nlines\";4.50\n8;\"a \"\"b\"\";c\";1234\n")
                        .map(text -> text.getBytes(UTF_8)),
                Stream.of(excel.getBytes(UTF_8)));
    }

    @ParameterizedTest
    @MethodSource("files")
    void howeverPricesAreSavedTheyAreTheSame(byte[] file) {
        assertThat(PriceFile.read(file).stream().collect(Collectors.toMap(Price::id, Price::cents)))
                .isEqualTo(PRICES);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id;price/7;cheap                | line 2, price 'cheap' is not valid; write 0 to 1000000 euros
            id;price/;/7;1.234              | line 3, price '1.234' is not valid; write 0 to 1000000 euros such as 4.50 or 4,50, and more than a thousand as 1234
            id;price/7;-1                   | line 2, price '-1'
            id;price/7;$4.50                | line 2, price '$4.50'
            id;price/7;1000000.01           | line 2, price '1000000.01'
            id;price/7                      | line 2, price is missing
            id;price/Total;9                | line 2, id 'Total' is not valid; write the number of a product
            id,price/7,4,50                 | line 2 '7 | 4 | 50' is not valid; write as many values as the header has
            id;price/7;4/8;1/7;5            | line 4, id '7' is not valid; line 2 has another price
            id;price/7;4/8;"5               | close each quote that is opened
            id;price;price/7;4;5            | line 1, header 'price' is not valid; leave only one column
            id;price                        | price is missing; write at least one product below
            7;4,50                          | header is missing; write a row with the columns id and price
            id;priceCents/7;450             | header is missing; write a row with the columns id and price
            ``                              | header is missing
            """)
    void whatIsNotSurelyAPriceIsRefusedWithItsLine(String file, String message) {
        assertThatThrownBy(() -> PriceFile.read(file.replace('/', '\n').getBytes(UTF_8)))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aWorkbookOrAnotherEncodingIsRejectedWithTheWayToSaveIt() {
        String csv = "id;name;price\n7;Grüner Tee;4,50\n";
        for (byte[] file : List.of(
                new byte[] {'P', 'K', 3, 4, 20, 0, (byte) 0xe4, 0}, csv.getBytes(UTF_16), csv.getBytes(WINDOWS))) {
            assertThatThrownBy(() -> PriceFile.read(file)).hasMessageContaining("save it as \"CSV UTF-8\"");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0             | 0
            4.5           | 450
            1.234.567     | 123456700
            1,234,567.89  | 123456789
            1,234         |
            0.500         |
            1.234.56      |
            12 50         |
            1.2345        |
            4.50 4.50     |
            """)
    void amountsAreReadAsPeopleWriteThem(String text, Long cents) {
        assertThat(Amount.centsOf(text)).isEqualTo(cents == null ? OptionalLong.empty() : OptionalLong.of(cents));
    }
}
