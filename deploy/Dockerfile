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
# OCR, so that scans are checked for secrecy stamps. LibreOffice's jail does not start in a container.
RUN apt-get update && \
    apt-get install --yes --no-install-recommends tesseract-ocr tesseract-ocr-vie && \
    rm -rf /var/lib/apt/lists/*
# With this, the upload page asks for PDFs instead of naming packages that would not help.
ENV container=docker
COPY --from=build /opt/nghitruong /opt/nghitruong
RUN useradd --system --create-home --home-dir /var/lib/nghitruong nghitruong
USER nghitruong
VOLUME /var/lib/nghitruong
EXPOSE 8000
ENTRYPOINT ["/opt/nghitruong/bin/nghitruong"]
CMD ["serve", "--data", "/var/lib/nghitruong"]
