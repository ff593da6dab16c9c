#!/bin/sh
# Removes from the image's virtual environment what no process needs: slim.sh /opt/onehall
set -eu
python=$1/bin/python
cd "$("$python" -c 'import sysconfig; print(sysconfig.get_path("purelib"))')"

# Babel's formats for a thousand locales. OneHall speaks Chinese and English
find babel/locale-data -name '*.dat' ! -name root.dat ! -name en.dat ! -name 'en_*' ! -name zh.dat ! -name 'zh_*' -delete
# The descriptions of all AWS services. The file store needs S3, and the services that give it credentials
find botocore/data -mindepth 1 -maxdepth 1 -type d ! -name s3 ! -name sts ! -name 'sso*' ! -name signin -exec rm -r {} +
# The packages' own tests, and what only a compiler reads
find . -type d -name tests -prune -exec rm -r {} +
find . -type f \( -name '*.a' -o -name '*.c' -o -name '*.cpp' -o -name '*.h' -o -name '*.hpp' -o -name '*.pyx' \) -delete

# Debugging symbols. A library with a search path has been rewritten by auditwheel, and `strip` can break those
find . -name '*.so' ! -path '*.libs/*' | while IFS= read -r library; do
	readelf --dynamic "$library" | grep -qE 'RPATH|RUNPATH' || strip --strip-unneeded "$library"
done

# Only some cities have a bucket, so nothing else would show that its client has lost a file
"$python" -c 'import botocore.session as s; s.get_session().create_client("s3", "none", aws_access_key_id="-", aws_secret_access_key="-")'
