# The hub in a container, with the same Python as the Debian package. The screens are built in the first stage.
FROM debian:bookworm-slim AS base
RUN apt-get update && \
    apt-get install --yes --no-install-recommends ca-certificates libsodium23 tzdata && \
    rm -rf /var/lib/apt/lists/*

FROM base AS build
RUN apt-get update && apt-get install --yes --no-install-recommends python3-venv
COPY . /source
WORKDIR /source
RUN python3 -m venv /rattler && /rattler/bin/pip install --quiet --no-deps --require-hashes -r requirements/rattler.txt && \
    /rattler/bin/python -m scripts.interpreter && /opt/nghitruong/python/bin/python3 -m compileall -qq /opt/nghitruong/python/lib
RUN PYTHON=/opt/nghitruong/python/bin/python3 deploy/install

FROM base
# The converters. LibreOffice runs only where its jail may start: see compose.converters.yaml.
RUN apt-get update && \
    apt-get install --yes --no-install-recommends tesseract-ocr tesseract-ocr-vie bubblewrap fonts-liberation2 \
        libreoffice-writer-nogui libreoffice-calc-nogui libreoffice-impress-nogui libreoffice-math-nogui && \
    rm -rf /var/lib/apt/lists/*
# Where the jail is forbidden, the upload page then asks for PDFs instead of naming a command that would not help.
ENV container=docker
COPY --from=build /opt/nghitruong /opt/nghitruong
RUN useradd --system --create-home --home-dir /var/lib/nghitruong nghitruong
USER nghitruong
VOLUME /var/lib/nghitruong
EXPOSE 8000
ENTRYPOINT ["/opt/nghitruong/bin/nghitruong"]
CMD ["serve", "--data", "/var/lib/nghitruong"]
