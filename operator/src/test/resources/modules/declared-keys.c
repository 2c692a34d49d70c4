/*
 * A stand-in for RedisJSON, RedisBloom and RedisTimeSeries, which Debian does not package. Each command declares its keys and
 * replies OK. With FIXED=0, the commands declare the same keys as in Redis 8.2. With FIXED=1, they declare all keys.
 * VERSION is the version that the module reports as RedisTimeSeries.
 */
typedef int Handler(void *context, void **words, int count);

static int (*reply)(void *, const char *);
static int (*asksForKeys)(void *);
static void (*keyAt)(void *, int);

static int ok(void *context, void **words, int count) {
    return reply(context, "OK");
}

/* The arguments are the destination, the number of sources, and the sources. */
static int merge(void *context, void **words, int count) {
    if (!asksForKeys(context)) return ok(context, words, count);
    keyAt(context, 1);
    for (int i = 3; i < count; i++) keyAt(context, i);
    return 0;
}

int RedisModule_OnLoad(void *context, void **words, int count) {
    int (*find)(const char *, void *) = *(int (**)(const char *, void *)) context;
    void (*describe)(void *, const char *name, int version, int api);
    int (*create)(void *, const char *name, Handler *, const char *flags, int first, int last, int step);
    find("RedisModule_SetModuleAttribs", &describe);
    find("RedisModule_CreateCommand", &create);
    find("RedisModule_ReplyWithSimpleString", &reply);
    find("RedisModule_IsKeysPositionRequest", &asksForKeys);
    find("RedisModule_KeyAtPos", &keyAt);

    describe(context, "timeseries", VERSION, 1);
    return create(context, "json.get", ok, "readonly", 1, 1, 1)
        || create(context, "json.mget", ok, "readonly", 1, FIXED ? -2 : 1, 1)
        || create(context, "cms.merge", merge, FIXED ? "write getkeys-api" : "write", 1, 1, 1)
        || create(context, "tdigest.merge", merge, FIXED ? "write getkeys-api" : "write", 1, 1, 1)
        || create(context, "ts.createrule", ok, "write", 1, FIXED ? 2 : 1, 1)
        || create(context, "bf.loadchunk", ok, "write", 1, 1, 1)
        || create(context, "cf.loadchunk", ok, "write", 1, 1, 1);
}
