import itertools
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from decimal import Decimal
from http import HTTPStatus
from uuid import UUID

from redtier import Redtier
from support import Relay, eventually, redtier

cache = redtier.cache("products")


@cache.cached
def first(a, b=2):
    return "first"


@cache.cached
def second(a, b=2):
    return "second"


class CachedTest(unittest.TestCase):
    def test_callers_share_one_load_and_get_the_same_shape(self):
        loads = itertools.count()
        product = cache.cached(lambda id: {id: (next(loads),)}, name="shared", tags=lambda id: [f"id-{id}"])
        with ThreadPoolExecutor(16) as pool:
            self.assertEqual(list(pool.map(product, [1] * 32)), [{"1": [0]}] * 32)
        product.invalidate(id=1)
        self.assertEqual(product(1), {"1": [1]})
        redtier.invalidate_tags(["id-1"])
        self.assertEqual(product(1), {"1": [2]})

    def test_keys_never_collide(self):
        values = [1, "1", 1.0, True, None, "null", "", [1], (1,), {1}, {1: 1}, {"1": 1}, b"1", Decimal(1), "1,2", UUID(int=1),
                  str(UUID(int=1)), date.min, str(date.min), HTTPStatus.OK, 200, "\ud800", "x" * 5000, "x" * 5001]
        self.assertEqual(len({first.key(value) for value in values}), len(values))
        self.assertEqual({(first(value), second(value)) for value in values}, {("first", "second")})
        self.assertEqual({first.key(1), first.key(1, 2), first.key(b=2, a=1)}, {"test_cached.first:[1,2]"})

    def test_the_order_of_keyword_arguments_does_not_count(self):
        loads = itertools.count()
        search = cache.cached(lambda **filters: next(loads), name="search")
        self.assertEqual(search(color="red", size=1), 0)
        search.invalidate(size=1, color="red")
        self.assertEqual(search(color="red", size=1), 1)

    def test_a_result_that_is_not_json_gets_a_remedy(self):
        with self.assertRaisesRegex(TypeError, "has no Decimal; convert it"):
            cache.cached(lambda: {"price": Decimal(1)}, name="price")()

    def test_what_has_no_safe_key_is_rejected(self):
        async def deferred():
            pass

        self.assertRaisesRegex(TypeError, "pass key=", first, object())
        self.assertRaisesRegex(TypeError, "pass name= or key=", cache.cached, lambda: 1)
        self.assertRaisesRegex(TypeError, "pass name= or key=", cache.cached, self.id)
        self.assertRaisesRegex(TypeError, "blocking", cache.cached, deferred, name="deferred")

    def test_a_method_with_its_own_key(self):
        class Shop:
            @cache.cached(key=lambda self, id: f"method-{id}")
            def price(self, id):
                return id

        self.assertEqual((Shop().price(3), cache.get("method-3")), (3, 3))

    def test_a_failed_load_releases_its_lease(self):
        results = iter([lambda: 1 / 0, object, lambda: "loaded"])
        load = Redtier(timeout=10).cache("products").cached(lambda: next(results)(), key=lambda: "failing")
        self.assertRaises(ZeroDivisionError, load)
        self.assertRaisesRegex(TypeError, "JSON", load)
        self.assertEqual((load(), cache.get("failing")), ("loaded", "loaded"))

    def test_a_stale_value_replaces_a_failure_but_not_a_denial(self):
        errors = []

        @redtier.cache("stale").cached(key=lambda: "k", no_stale_on=PermissionError)
        def load():
            if errors:
                raise errors.pop()
            return "old"

        load()
        errors.append(OSError())
        with self.assertLogs("redtier"):
            eventually(lambda: load() == "old" and not errors)
        errors.append(PermissionError())
        self.assertRaises(PermissionError, eventually, lambda: not load())
        errors.append(OSError())
        self.assertRaises(OSError, load)

    def test_a_refresh_runs_in_the_background(self):
        load = redtier.cache("refreshed").cached(lambda: threading.current_thread().name, name="refreshed")
        eventually(lambda: load() == "redtier-refresh")

    def test_it_works_without_the_sidecar(self):
        load = Redtier(Relay(self).url, retry_for=3600).cache("products").cached(lambda id: (id,), name="alone")
        with self.assertLogs("redtier") as logs:
            self.assertEqual([load(1), load(2)], [[1], [2]])
        self.assertEqual(len(logs.output), 1)
