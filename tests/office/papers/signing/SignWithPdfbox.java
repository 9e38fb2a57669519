// Signs in.pdf with PDFBox, in a new and invisible field, as out.pdf.
// OpenSSL makes the signature with key.pem, which has the key and the certificate.

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Calendar;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.interactive.digitalsignature.PDSignature;

class SignWithPdfbox {
    public static void main(String[] arguments) throws IOException {
        try (var document = PDDocument.load(new File("in.pdf"));
                var output = new FileOutputStream("out.pdf")) {
            var signature = new PDSignature();
            signature.setFilter(PDSignature.FILTER_ADOBE_PPKLITE);
            signature.setSubFilter(PDSignature.SUBFILTER_ADBE_PKCS7_DETACHED);
            signature.setSignDate(Calendar.getInstance());
            document.addSignature(signature, SignWithPdfbox::sign);
            document.saveIncremental(output);
        }
    }

    static byte[] sign(InputStream content) throws IOException {
        var command = "openssl cms -sign -binary -md sha256 -outform DER -signer key.pem";
        var openssl = new ProcessBuilder(command.split(" ")).start();
        try (var input = openssl.getOutputStream()) {
            content.transferTo(input);
        }
        return openssl.getInputStream().readAllBytes();
    }
}
