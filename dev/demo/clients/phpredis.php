<?php // phpredis: php phpredis.php service|cluster

// Where the pod has the Secret <cluster>-binding.
$binding = fn (string $entry) => file_get_contents("/binding/$entry");
$login = [$binding('username'), $binding('password')];
$tls = ['cafile' => '/binding/ca.crt'];

$connect = [
    'service' => function () use ($binding, $login, $tls) {
        $client = new Redis();
        $client->connect('tls://' . $binding('host'), $binding('port'), 2, null, 0, 2, ['auth' => $login, 'stream' => $tls]);
        return $client;
    },

    'cluster' => fn () => new RedisCluster(null, [$binding('host') . ':' . $binding('port')], 2, 2, false, $login, $tls),
];

if (get_included_files()[0] === __FILE__) {
    $client = $connect[$argv[1]]();
    $client->set('greeting', 'hello from phpredis');
    echo $client->get('greeting'), "\n";
}
