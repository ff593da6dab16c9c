# Lets ClamAV download its signatures through a proxy (docs/operate/install/proxy.md). It is a file of its own, because
# the image writes these settings into freshclam.conf even if they are empty.
services:
  clamav:
    environment:
      FRESHCLAM_CONF_HTTPProxyServer: ${CLAMAV_PROXY_HOST:?set it to the host name or IP address of the proxy}
      FRESHCLAM_CONF_HTTPProxyPort: ${CLAMAV_PROXY_PORT:?set it to the port of the proxy}
