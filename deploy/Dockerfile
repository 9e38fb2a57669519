# The hub in a container; the screens are built once, in the first stage.
FROM debian:bookworm-slim AS python
RUN apt-get update && \
    apt-get install --yes --no-install-recommends python3 ca-certificates libsodium23 && \
    rm -rf /var/lib/apt/lists/*

FROM python AS build
RUN apt-get update && apt-get install --yes --no-install-recommends python3-venv
COPY . /source
WORKDIR /source
RUN deploy/install

FROM python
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
