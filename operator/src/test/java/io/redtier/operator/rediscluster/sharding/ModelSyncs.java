package io.redtier.operator.rediscluster.sharding;

/** Full syncs and first rewrites of large data, which last for several periods of {@link ModelTime}. */
record ModelSyncs(ModelCluster model) {

    /** Returns whether the replica needs a full sync of large data. */
    boolean takesLong(ModelServer replica, ModelServer primary) {
        return model.isLarge() && !replica.electable && primary.keys() > 0;
    }

    /** Lets one period pass, and returns whether a sync or a rewrite has advanced. */
    boolean advance() {
        boolean advanced = false;
        for (ModelServer server : model.servers) {
            if (server.running && server.side >= 0 && !server.diskFull) {
                advanced |= server.files.isRewriting();
                server.files.advanceRewrite();
                if (server.isPrimary() && new ModelTime(model).reachesMajority(server)) {
                    server.files.removeMarker();
                }
            }
            ModelServer primary = model.byId(server.primaryId);
            if (ModelTime.canReplicate(server, primary) && takesLong(server, primary)) {
                advance(server, primary);
                advanced = true;
            } else {
                server.incoming = null;
            }
        }
        return advanced;
    }

    /** A snapshot has the data of its start. A primary forks only once at a time. */
    private void advance(ModelServer replica, ModelServer primary) {
        if (replica.incoming == null) {
            replica.incoming = primary.files.isRewriting() ? null : primary.data.clone();
            return;
        }
        replica.files.synced(replica.incoming, model.hasVolume(replica) ? model.rewritePeriods : 0);
        replica.incoming = null;
        ModelTime.catchUp(replica, primary);
    }
}
