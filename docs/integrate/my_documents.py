"""A library with one deed, for `onehall-register sample --documents`. Replace the data with your own query."""

DEEDS = {
    "999999199001010016": [
        {
            "certificate_number": "示（2026）不动产权第0000417号",
            "holder_name": "测试员",
            "issued_by": "示例市自然资源局",
            "location": "青禾路0号2栋301室",
            "area": "89.50平方米",
            "property_use": "住宅",
            "co_ownership": "单独所有",
        }
    ]
}


def find_document(request):
    number = request["keys"].get("id_number")
    if request["kind"] != "cn-property-certificate" or number not in DEEDS:
        return {"result": "not-found"}
    documents = [{"holder_number": number, "fields": deed, "valid_until": None} for deed in DEEDS[number]]
    return {"result": "provided", "documents": documents}
