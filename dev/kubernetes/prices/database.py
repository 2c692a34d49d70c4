"""One PostgreSQL connection for all threads of a program."""
import os
import threading

import pg8000  # type: ignore[import]

_lock = threading.Lock()
_connection = pg8000.connect(host="postgres", database="shop", user="shop", password=os.environ["DATABASE_PASSWORD"])
_connection.autocommit = True


def query(statement: str, *values: int) -> list[int]:
    """Runs a statement, and returns the first column of its rows."""
    with _lock:
        cursor = _connection.cursor()
        cursor.execute(statement, values)
        return [row[0] for row in cursor.fetchall()] if cursor.description else []
