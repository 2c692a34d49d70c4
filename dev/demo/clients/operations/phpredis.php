<?php // php phpredis.php WAY KIND; see run.sh.
require '/app/phpredis.php';
[, $way, $kind] = $argv;
error_reporting(E_ERROR);

for ($client = $finished = $problem = null;; sleep(1)) {
    $round = trim(file_get_contents('/tmp/round'));
    if ($kind === 'idle' && $round === $finished) {
        continue;
    }
    try {
        $client = $way === 'cluster' ? $connect[$way]() : $client ?? $connect[$way]();
        foreach (range('a', 'l') as $key) {
            $client->set($key, $round) or throw new RuntimeException('SET was rejected');
        }
        echo $round === $finished ? '' : "wrote $round|phpredis|$way|$kind\n";
        $finished = $round;
    } catch (Exception $e) {
        $client = null;
        $line = "failed $round|phpredis|$way|$kind {$e->getMessage()}\n";
        echo $line === $problem ? '' : $line;
        $problem = $line;
    }
}
