<?php
// phpredis: php example.php
// Needs TLS, and the binding Secret at /binding; see docs/clients.md.
$binding = fn (string $entry) => file_get_contents("/binding/$entry");
[$host, $port] = [$binding('host'), (int) $binding('port')];
$auth = [$binding('username'), $binding('password')];
$tls = ['cafile' => '/binding/ca.crt'];
$timeout = 5; // seconds, to connect and to read

if ($binding('mode') === 'Cluster') {
    $client = new RedisCluster(null, ["$host:$port"], $timeout, $timeout, false, $auth, $tls);
} else {
    $client = new Redis();
    $client->connect("tls://$host", $port, $timeout, null, 0, $timeout, ['auth' => $auth, 'stream' => $tls]);
}

$client->set('greeting', 'hello from phpredis');
echo $client->get('greeting'), "\n";
