// The classes of KotlinPayloadsTest. They are checked in as payloads.jar, so that the build needs no Kotlin compiler.
// After a change, run in this directory:
//   kotlinc Payloads.kt -java-parameters -module-name payloads -classpath jackson-annotations.jar -d payloads.jar
package payloads

import com.fasterxml.jackson.annotation.JsonCreator
import com.fasterxml.jackson.annotation.JsonInclude
import com.fasterxml.jackson.annotation.JsonProperty
import com.fasterxml.jackson.annotation.JsonTypeInfo
import kotlin.time.Duration
import kotlin.time.Duration.Companion.seconds

@JvmInline value class OrderId(val value: String) { init { require(value.isNotEmpty()) } }
@JvmInline value class Cents(val amount: Long)
@JvmInline value class Note(val text: String?)

data class Print(val orderId: String, val copies: Int = 1, val isUrgent: Boolean = true, val tray: String? = "upper")
data class Batch(val prints: List<Print>, val label: String = "of ${prints.size}")
data class Charge(val orderId: OrderId, val total: Cents = Cents(5), val previous: OrderId? = null, val note: Note = Note("new"))
data class Boxed(val ids: List<OrderId>, val tip: Cents?, val prices: Map<OrderId, Cents>)
data class Timed(val delay: Duration, val count: UInt)
data class Renamed(@get:JsonProperty("id") val orderId: OrderId, @param:JsonProperty("n") val count: Int = 2)
data class Pairs(val pair: Pair<String, Int>)
data class AllDefaults(val first: Int = 1, val second: Int = first + 1)
private data class Hidden(internal val id: String, val copies: Int = 1)

@JsonInclude(JsonInclude.Include.NON_NULL)
data class Sparse(@param:JsonProperty("id") val id: String, @param:JsonProperty("tray") val tray: String? = "upper")

data class Mutable(val id: String) {
    var parent: OrderId = OrderId("none")
    val computed: OrderId get() = OrderId("$id!")
    override fun toString() = "Mutable($id, $parent)"
}

data class Made(val id: String, val copies: Int) {
    companion object {
        @JvmStatic @JsonCreator fun of(id: String, copies: Int = 3) = Made(id, copies)
    }
}

@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
sealed interface Command
data class Ship(val id: OrderId, val express: Boolean = true) : Command
object Stop : Command
data class Commands(val all: List<Command>)

fun samples(): List<Any> = listOf(
    Print("A", 0, false, null),
    Charge(OrderId("A"), Cents(7), OrderId("B"), Note(null)),
    Boxed(listOf(OrderId("A")), Cents(1), mapOf(OrderId("B") to Cents(2))),
    OrderId("A"),
    Timed(3.seconds, UInt.MAX_VALUE),
    Renamed(OrderId("A"), 4),
    Pairs("a" to 1),
    Hidden("A", 2),
    Sparse("A", null),
    Mutable("A").apply { parent = OrderId("B") },
    Commands(listOf(Ship(OrderId("A"), false), Stop)),
)
