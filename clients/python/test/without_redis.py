"""ClientsIT runs these tests after it has stopped Redis."""

import unittest

from redtier import Unavailable
from support import redtier


class WithoutRedisTest(unittest.TestCase):
    def test_a_cached_function_works_unless_its_policy_says_fail(self):
        self.assertEqual(redtier.cache("products").cached(lambda id: (id,), name="f")(1), [1])
        self.assertRaises(Unavailable, redtier.cache("strict").cached(lambda id: id, name="f"), 1)

    def test_invalidations_are_pending(self):
        cache = redtier.cache("products")
        self.assertEqual((cache.invalidate("k"), cache.invalidate_all(["k"])), (False, False))
