"""What `test_store.py` shares with other tests."""


def s3(port):
    keys = {"s3_access_key": "dummy", "s3_secret_key": "dummy"}
    return {"s3_endpoint": f"http://127.0.0.1:{port}", "s3_bucket": "council", **keys}
