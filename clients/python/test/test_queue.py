import unittest

from redtier import Added, NewJob, TooLarge
from support import redtier


class QueueTest(unittest.TestCase):
    def test_add_get_and_cancel(self):
        mails = redtier.queue("mails")
        for id in ("..", "a/b &c+d"):
            self.assertEqual(mails.add({"to": "ann"}, id=id, delay=3600), Added(id, True))
            self.assertEqual(mails.add({"to": "bob"}, id=id), Added(id, False))
            self.assertEqual(mails.get(id).state, "delayed")
            self.assertEqual((mails.cancel(id), mails.cancel(id), mails.get(id)), (True, False, None))
        self.assertRaises(TooLarge, mails.add, "x" * (2 << 20))

    def test_add_all_splits_its_jobs_after_it_has_checked_them(self):
        reports = redtier.queue("reports")
        jobs = [*map(NewJob, range(1001)), *[NewJob("ä" * 300_000, id="large", delay="1h")] * 5]
        self.assertRaisesRegex(ValueError, "payload", reports.add_all, [*jobs, NewJob(None)])
        self.assertRaisesRegex(TypeError, "NewJob", reports.add_all, [{"to": "ann"}])
        self.assertEqual([job.added for job in reports.add_all(jobs)], [True] * 1002 + [False] * 4)
        self.assertEqual((reports.stats().waiting, reports.stats().delayed), (1001, 1))
