import unittest
from unittest.mock import patch

from support import redtier


class LimitTest(unittest.TestCase):
    def test_decisions(self):
        exports = redtier.limit("exports")
        allowed, rejected, hopeless = (exports.check("acme", cost=cost) for cost in (60, 60, 101))
        self.assertEqual([bool(allowed), bool(rejected), bool(hopeless)], [True, False, False])
        self.assertEqual(allowed.remaining, 40)
        self.assertIn("RateLimit", allowed.headers)
        self.assertTrue(0 < rejected.retry_after < 86_400)
        self.assertIsNone(hopeless.retry_after)

    def test_a_check_waits_for_its_turn(self):
        paced = redtier.limit("paced")
        with patch("time.sleep") as sleep:
            paced.check(1)
            self.assertGreater(paced.check(1, wait=False).delay, 0)
            delay = paced.check(1).delay
        sleep.assert_called_once_with(delay)
