import os
import threading
import unittest
from unittest.mock import patch

from redtier import Redtier, RedtierError, SidecarUnavailable
from support import URL, Relay


class TransportTest(unittest.TestCase):
    def test_a_lost_response_neither_adds_nor_counts_twice(self):
        relay = Relay(self).start()
        redtier = Redtier(relay.url)
        mails, exports = redtier.queue("mails"), redtier.limit("exports")
        before = mails.stats().waiting
        relay.lose_next = True
        self.assertTrue(mails.add({}).added)
        self.assertEqual((mails.stats().waiting, relay.connections), (before + 1, 2))
        relay.lose_next = True
        self.assertRaises(SidecarUnavailable, exports.check, "once")
        self.assertEqual(exports.check("once").remaining, 98)

    def test_a_call_waits_for_a_starting_sidecar(self):
        relay = Relay(self)
        self.assertRaisesRegex(SidecarUnavailable, "REDTIER_API_URL", Redtier(relay.url, retry_for=0.2).limit("exports").check, "early")
        threading.Timer(0.3, relay.start).start()
        self.assertEqual(Redtier(relay.url, retry_for=60).limit("exports").check("early").remaining, 99)

    def test_a_silent_sidecar_times_out(self):
        relay = Relay(self).start()
        relay.silent = True
        self.assertRaisesRegex(SidecarUnavailable, "timed out", Redtier(relay.url, timeout=0.1).cache("products").get, "k")

    def test_a_forked_child_opens_its_own_connection(self):
        relay = Relay(self).start()
        cache = Redtier(relay.url).cache("products")
        cache.put("fork", 0)
        if not (child := os.fork()):
            os._exit(cache.get("fork"))
        self.assertEqual((os.waitpid(child, 0)[1], cache.get("fork"), relay.connections), (0, 0, 2))

    def test_proxies_are_ignored(self):
        with patch.dict(os.environ, http_proxy=Relay(self).url, no_proxy=""):
            self.assertIsNone(Redtier().cache("products").get("direct"))

    def test_wrong_settings(self):
        self.assertRaisesRegex(RedtierError, "REDTIER_API_TOKEN", Redtier(token="wrong").cache("products").get, "k")
        self.assertRaisesRegex(ValueError, "REDTIER_API_URL", Redtier, URL.removeprefix("http://"))
