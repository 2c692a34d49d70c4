package io.redtier.quarkus.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class CallKeyTest {
    record Customer(String id, boolean isNew) {}

    static class Order {
        private final Customer customer;
        int number = 7;

        Order(Customer customer) {
            this.customer = customer;
        }

        public Customer getCustomer() {
            return customer;
        }

        public boolean isPaid() {
            return true;
        }
    }

    private static final Order ORDER = new Order(new Customer("ann", true));

    @SuppressWarnings("unused")
    void pay(String tenant, Order order) {}

    @SuppressWarnings("unused")
    void payAll() {}

    private static Method method(String name) {
        return Arrays.stream(CallKeyTest.class.getDeclaredMethods())
                .filter(method -> method.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Object key(String text, Object... arguments) {
        return CallKey.parse(text, method("pay")).of(arguments);
    }

    @Test
    void namesAParameterOrWhatItsRecordsGettersAndFieldsHave() {
        assertThat(key("", "t", ORDER)).isNull();
        assertThat(key("#tenant", "t", ORDER)).isEqualTo("t");
        assertThat(key("#order.customer.id", "t", ORDER)).isEqualTo("ann");
        assertThat(key("#order.customer.isNew", "t", ORDER)).isEqualTo(true);
        assertThat(key("#order.paid", "t", ORDER)).isEqualTo(true);
        assertThat(key("#order.number", "t", ORDER)).isEqualTo(7);
    }

    @Test
    void whatIsNotThereIsAKeyOfItsOwn() {
        assertThat(key("#tenant", null, ORDER)).isEqualTo("null");
        assertThat(key("#order.customer.id", "t", new Order(null))).isEqualTo("null");
    }

    @Test
    void aTypoIsToldWithTheMethodTheWordAndWhatToWrite() {
        assertThatThrownBy(() -> key("#tenat"))
                .hasMessageContainingAll("CallKeyTest.pay", "\"#tenat\"", "#tenant or #order");
        assertThatThrownBy(() -> key("tenant")).hasMessageContainingAll("\"tenant\"", "#tenant or #order");
        assertThatThrownBy(() -> key("#order.custmer.id"))
                .hasMessageContainingAll("CallKeyTest.pay", "\"custmer\"", "customer or number or paid");
        assertThatThrownBy(() -> key("#order.customer.")).hasMessageContainingAll("\"\"", "id or isNew");
        assertThatThrownBy(() -> CallKey.parse("#id", method("payAll"))).hasMessageContaining("omit the key");
    }
}
