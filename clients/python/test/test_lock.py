import os
import unittest
from concurrent.futures import ThreadPoolExecutor

from redtier import LockLost, LockNotAcquired, Redtier
from support import Relay, delete_in_redis, redtier


def token_of(key, name="checkout", wait=False):
    with redtier.lock(name, key, wait=wait) as held:
        return held.fencing_token


class LockTest(unittest.TestCase):
    def test_a_lock_and_its_waiter_outlast_the_lease(self):
        with ThreadPoolExecutor() as pool, redtier.lock("brief", "../a") as held:
            waiter = pool.submit(token_of, "../a", "brief", True)
            self.assertFalse(held.wait_lost(3))
            self.assertRaises(LockNotAcquired, token_of, "../a", "brief")
        self.assertGreater(waiter.result(), held.fencing_token)

    def test_an_exception_releases_the_lock(self):
        with self.assertRaises(KeyError), redtier.lock("checkout", "failing"):
            raise KeyError()
        token_of("failing")

    def test_the_holder_learns_that_redis_has_lost_the_lock(self):
        with self.assertRaises(LockLost), redtier.lock("brief", "removed") as held:
            delete_in_redis("*removed*")
            self.assertTrue(held.wait_lost(60))

    def test_the_lock_expires_while_the_sidecar_is_silent(self):
        relay = Relay(self).start()
        with self.assertRaises(LockLost), Redtier(relay.url, timeout=3600).lock("brief", "silent") as held:
            relay.silent = True
            token_of("silent", "brief", True)
            self.assertTrue(held.lost)
            relay.silent = False

    def test_a_forked_child_leaves_the_lock_to_its_parent(self):
        with redtier.lock("checkout", "forked") as held:
            if child := os.fork():
                self.assertEqual(os.waitpid(child, 0)[1], 0)
                self.assertRaises(LockNotAcquired, token_of, "forked")
            lost = held.lost
        if not child:
            os._exit(0 if lost else 1)
        self.assertFalse(lost)
