"""What `test_in_browser.py` shares with other tests."""

SIZES = {"phone": (390, 844), "tablet": (1280, 800), "desktop": (1366, 768)}
# Controls are 48 px, but 44 px in the office under a mouse. A search box is its label.
SMALL = """() => {
    const least = document.querySelector('.shell') && innerWidth > 704 ? 44 : 48;
    return [...document.querySelectorAll(
        'button, input:not([type=hidden], [type=checkbox], [type=radio], label.find *), select, '
        + 'textarea, a.key, a.way, label:has(input), .views a, .tabs-foot a')]
    .filter((control) => control.checkVisibility())
    .map((control) => [control.outerHTML.slice(0, 90), control.getBoundingClientRect()])
    .filter(([, box]) => box.width > 0 && Math.min(box.height, box.width) < least - 0.01)
    .map(([what, box]) => `${what} ${box.width}x${box.height}`);
}"""
SIDEWAYS = "() => document.documentElement.scrollWidth - document.documentElement.clientWidth"
