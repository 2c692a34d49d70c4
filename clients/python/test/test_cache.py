import unittest
from datetime import timedelta

from redtier import BadRequest, TooLarge, UnknownName
from support import eventually, redtier

cache = redtier.cache("products")


class CacheTest(unittest.TestCase):
    def test_keys_stay_text(self):
        keys = [".", "..", "a/b", "a%2Fb", "../x", "a b", "a+b", "a?b=c#d", "ä😀", "a\r\nb", 7]
        for key in keys:
            self.assertTrue(cache.put(key, [key]))
        self.assertEqual([cache.get(key) for key in keys], [[key] for key in keys])
        self.assertTrue(cache.invalidate(".."))
        self.assertEqual((cache.get("..", "missing"), cache.get(".")), ("missing", ["."]))

    def test_ttl_tags_and_purge(self):
        cache.put("brief", 1, ttl=timedelta(milliseconds=50))
        eventually(lambda: cache.get("brief") is None)
        cache.put("tagged", 1, tags=["green", "tea"])
        cache.put("plain", 0)
        self.assertTrue(redtier.invalidate_tags(["tea"]))
        self.assertEqual((cache.get("tagged"), cache.get("plain")), (None, 0))
        self.assertTrue(cache.purge())
        self.assertIsNone(cache.get("plain"))

    def test_bad_input(self):
        self.assertRaisesRegex(ValueError, "key is empty", cache.get, "")
        self.assertRaisesRegex(TypeError, "NoneType", cache.get, None)
        self.assertRaisesRegex(TypeError, "one string", cache.put, "k", 1, tags="tea")
        self.assertRaises(ValueError, cache.put, "k", float("nan"))
        self.assertRaisesRegex(BadRequest, "ttl", cache.put, "k", 1, ttl="soon")
        self.assertRaises(BadRequest, cache.get, "k" * 100_000)
        self.assertRaises(TooLarge, cache.put, "k", "x" * (20 << 20))
        self.assertRaisesRegex(UnknownName, "prodcuts", redtier.cache("prodcuts").get, "k")

    def test_bulk_calls_split_many_keys(self):
        values = {key: [key] for key in [*range(10_001), "..", 'a/"b']}
        self.assertEqual(cache.put_all(values, ttl=600), [])
        self.assertEqual(list(cache.get_all(["missing", *values]).items()), list(values.items()))
        self.assertTrue(cache.invalidate_all(values))
        self.assertEqual(cache.get_all(values), {})
        self.assertEqual((cache.get_all([]), cache.put_all({}), cache.invalidate_all([])), ({}, [], True))

    def test_bulk_calls_split_large_values(self):
        values = {f"large-{index}": "ä" * 100_000 for index in range(45)}
        self.assertEqual(cache.put_all(values), [])
        self.assertTrue(cache.get_all(values) == values)
