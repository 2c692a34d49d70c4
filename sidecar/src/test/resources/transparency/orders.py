"""The app of RealServerBurstsIT for gunicorn. Records the ID of each request."""


def app(environ, start_response):
    environ["wsgi.input"].read()
    with open("ids", "a", encoding="ascii") as ids:
        ids.write(environ["HTTP_X_ID"] + "\n")
    start_response("200 OK", [("Content-Length", "2")])
    return [b"ok"]
